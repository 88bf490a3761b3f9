; Multi-Paxos with membership changes, and an inductive invariant that implies agreement. npm run prove checks it with z3.
; Formulas are in SMT-LIB. model.ts defines the forms around them.

; ---- Sorts. Nothing limits their sizes.

(sort Node)
(sort NodeSet)
(sort Ballot)
(sort Slot)
(sort Entry)

; ---- Symbols that are fixed for a run. The proof holds for every meaning of them that satisfies the axioms.

(fixed member (Node NodeSet))
(fixed ballot< (Ballot Ballot))
(fixed slot< (Slot Slot))

; (in-prefix t s) means t ≤ s − α. No axiom mentions it, so the proof holds for every α.
(fixed in-prefix (Slot Slot))

; A configuration is an entry. The initial one is in no slot.
(fixed is-configuration (Entry))
(fixed initial-configuration Entry)
(fixed phase1-quorum (NodeSet Entry))
(fixed phase2-quorum (NodeSet Entry))

; ---- Axioms

; Ballots are pairs of a round and a node, which are compared in that order.
(axiom ballots-are-ordered
  (forall ((a Ballot) (b Ballot) (c Ballot))
    (and (not (ballot< a a))
         (=> (and (ballot< a b) (ballot< b c)) (ballot< a c))
         (or (ballot< a b) (= a b) (ballot< b a)))))

; Slots are integers.
(axiom slots-are-ordered
  (forall ((s Slot) (t Slot)) (or (slot< s t) (= s t) (slot< t s))))

; The two quorum sizes of a configuration add up to more than its number of members (rules F1, F3). Quorums of different
; configurations need not intersect, and neither do two quorums of the same phase.
(axiom quorums-intersect
  (forall ((c Entry) (q1 NodeSet) (q2 NodeSet))
    (=> (and (phase1-quorum q1 c) (phase2-quorum q2 c))
        (exists ((n Node)) (and (member n q1) (member n q2))))))

; A quorum size is at least 1.
(axiom phase2-quorums-are-not-empty
  (forall ((c Entry) (q NodeSet))
    (=> (phase2-quorum q c) (exists ((n Node)) (member n q)))))

; ---- State. Every relation is empty at first. Messages are never removed, so they can be lost, delayed, reordered and duplicated.

; The node's promise is higher than the ballot.
(state promised-above (Node Ballot))
; The node has sent a promise for the ballot that covers the slot.
(state reported-on (Node Ballot Slot))
; That promise reported a vote, with the second ballot and the entry.
(state reported-vote (Node Ballot Slot Ballot Entry))
(state proposal (Ballot Slot Entry))
(state voted (Node Ballot Slot Entry))
(state chosen (Slot Entry))
; Some leader has proposed in the slot while this was the slot's configuration. Only the invariant reads this relation.
(state proposed-under (Slot Entry))

; ---- Definitions

(define prefix-is-chosen ((s Slot))
  (forall ((t Slot)) (=> (in-prefix t s) (exists ((e Entry)) (chosen t e)))))

(define changes-configuration ((t Slot) (c Entry) (s Slot))
  (and (in-prefix t s) (chosen t c) (is-configuration c)))

; The configuration of s is the last one chosen in a slot up to s − α, or the initial one. This depends on the state: while the
; prefix has a gap, the configuration can still change, and without agreement a slot can have several.
(define configuration-of ((s Slot) (c Entry))
  (or (and (= c initial-configuration)
           (forall ((u Slot) (d Entry)) (not (changes-configuration u d s))))
      (exists ((t Slot))
        (and (changes-configuration t c s)
             (forall ((u Slot) (d Entry)) (=> (slot< t u) (not (changes-configuration u d s))))))))

(define quorum-voted ((c Entry) (s Slot) (e Entry))
  (exists ((q NodeSet) (b Ballot))
    (and (phase2-quorum q c)
         (forall ((n Node)) (=> (member n q) (voted n b s e))))))

; An entry is decided as soon as a quorum has voted for it, even if choose never follows because no node finds out.
(define is-decided ((s Slot) (e Entry))
  (or (chosen s e) (exists ((c Entry)) (and (configuration-of s c) (quorum-voted c s e)))))

; ---- Actions. An action can happen at any time, with any arguments that satisfy its preconditions.

; Any node can promise, member or not. It can repeat a promise, also after it has voted in b. The promise covers any set of slots:
; a real one omits the slots below firstSlot and those in a checkpoint.
(action promise ((n Node) (b Ballot) (covers (Slot)) (reports (Slot Ballot Entry)))
  (require promise-not-lower
    (not (promised-above n b)))
  (require report-last-vote
    (and (forall ((s Slot) (v Ballot) (e Entry))
           (=> (reports s v e)
               (and (voted n v s e)
                    (forall ((w Ballot) (f Entry)) (=> (voted n w s f) (not (ballot< v w)))))))
         (forall ((s Slot) (w Ballot) (f Entry))
           (=> (and (covers s) (voted n w s f))
               (exists ((v Ballot) (e Entry)) (reports s v e))))))
  (update promised-above (m a)
    (ite (= m n) (ballot< a b) (promised-above m a)))
  (update reported-on (m a s)
    (or (reported-on m a s) (and (= m n) (= a b) (covers s))))
  (update reported-vote (m a s v e)
    (or (reported-vote m a s v e) (and (= m n) (= a b) (reports s v e)))))

; The leader of b has received the promises of the nodes in heard. These can be more than a quorum, and need not be members.
(action propose ((b Ballot) (s Slot) (e Entry) (heard (Node)))
  (require one-proposal
    (forall ((f Entry)) (=> (proposal b s f) (= f e))))
  (require known-prefix
    (prefix-is-chosen s))
  (require promise-quorum
    (exists ((c Entry) (q NodeSet))
      (and (configuration-of s c)
           (phase1-quorum q c)
           (forall ((n Node)) (=> (member n q) (and (heard n) (reported-on n b s)))))))
  (require highest-vote
    (or (forall ((m Node) (w Ballot) (f Entry)) (not (and (heard m) (reported-vote m b s w f))))
        (exists ((n Node) (v Ballot))
          (and (heard n)
               (reported-vote n b s v e)
               (forall ((m Node) (w Ballot) (f Entry))
                 (=> (and (heard m) (reported-vote m b s w f)) (not (ballot< v w))))))))
  (update proposal (a t f)
    (or (proposal a t f) (and (= a b) (= t s) (= f e))))
  (update proposed-under (t c)
    (or (proposed-under t c) (and (= t s) (configuration-of s c)))))

; Any node can vote, member or not, and without having promised b.
(action vote ((n Node) (b Ballot) (s Slot) (e Entry))
  (require proposed
    (proposal b s e))
  (require vote-not-lower
    (not (promised-above n b)))
  (update promised-above (m a)
    (ite (= m n) (ballot< a b) (promised-above m a)))
  (update voted (m a t f)
    (or (voted m a t f) (and (= m n) (= a b) (= t s) (= f e)))))

(action choose ((s Slot) (e Entry))
  (require vote-quorum
    (exists ((c Entry)) (and (configuration-of s c) (quorum-voted c s e))))
  (update chosen (t f)
    (or (chosen t f) (and (= t s) (= f e)))))

; ---- The inductive invariant is the conjunction of the invariants below. To keep each query small, a proof assumes only its own
; invariant and what it lists under "using". NAME.next is an earlier invariant in the state after the action. A definition
; under "hiding" is treated as an arbitrary relation. Both only take assumptions away, so neither can make a false claim provable.

; Promises and votes

(invariant one-entry-per-ballot
  (forall ((b Ballot) (s Slot) (e Entry) (f Entry))
    (=> (and (proposal b s e) (proposal b s f)) (= e f))))

(invariant votes-are-proposed
  (forall ((n Node) (b Ballot) (s Slot) (e Entry))
    (=> (voted n b s e) (proposal b s e))))

(invariant promises-exclude-all-lower-ballots
  (forall ((n Node) (a Ballot) (b Ballot))
    (=> (and (promised-above n b) (ballot< a b)) (promised-above n a))))

(invariant promises-are-kept
  (using promises-exclude-all-lower-ballots)
  (forall ((n Node) (a Ballot) (b Ballot) (s Slot))
    (=> (and (reported-on n b s) (ballot< a b)) (promised-above n a))))

(invariant votes-raise-promises
  (using promises-exclude-all-lower-ballots)
  (forall ((n Node) (a Ballot) (b Ballot) (s Slot) (e Entry))
    (=> (and (voted n b s e) (ballot< a b)) (promised-above n a))))

; A repeated promise can report a vote in its own ballot, but in no higher one.
(invariant reports-are-true
  (using votes-raise-promises)
  (forall ((n Node) (b Ballot) (s Slot) (v Ballot) (e Entry))
    (=> (reported-vote n b s v e) (and (voted n v s e) (not (ballot< b v))))))

; A promise for b hides no vote below b: it reports that vote or a higher one.
(invariant reports-are-complete
  (using promises-are-kept)
  (forall ((n Node) (b Ballot) (s Slot) (w Ballot) (f Entry))
    (=> (and (reported-on n b s) (voted n w s f) (ballot< w b))
        (exists ((v Ballot) (e Entry)) (and (reported-vote n b s v e) (not (ballot< v w)))))))

; Configurations. Agreement in the prefix of a slot fixes its configuration, which in turn gives agreement in that slot.

(invariant one-chosen-entry
  (using agreement)
  (hiding configuration-of quorum-voted)
  (forall ((s Slot) (e Entry) (f Entry))
    (=> (and (chosen s e) (chosen s f)) (= e f))))

(invariant proposals-follow-their-prefix
  (forall ((b Ballot) (s Slot) (e Entry))
    (=> (proposal b s e) (prefix-is-chosen s))))

(invariant configurations-have-proposals
  (forall ((s Slot) (c Entry))
    (=> (proposed-under s c) (exists ((b Ballot) (e Entry)) (proposal b s e)))))

; After the first proposal in a slot, no choice gives the slot another configuration.
(invariant configurations-are-final
  (using proposals-follow-their-prefix one-chosen-entry.next)
  (forall ((b Ballot) (s Slot) (e Entry) (c Entry))
    (=> (and (proposal b s e) (configuration-of s c)) (proposed-under s c))))

; All proposals in a slot are made under the same configuration.
(invariant one-configuration-per-slot
  (using one-chosen-entry configurations-have-proposals configurations-are-final)
  (forall ((s Slot) (c Entry) (d Entry))
    (=> (and (proposed-under s c) (proposed-under s d)) (= c d))))

; Paxos within one slot and its configuration

; If b proposes e, a lower ballot can never choose another entry: every Phase 2 quorum has a node that will never vote for it.
(invariant proposals-are-safe
  (using one-entry-per-ballot votes-are-proposed promises-exclude-all-lower-ballots promises-are-kept reports-are-true
         reports-are-complete configurations-are-final one-configuration-per-slot.next)
  (hiding configuration-of)
  (forall ((a Ballot) (b Ballot) (s Slot) (e Entry) (f Entry) (c Entry) (q NodeSet))
    (=> (and (proposal b s e) (ballot< a b) (not (= f e)) (proposed-under s c) (phase2-quorum q c))
        (exists ((n Node)) (and (member n q) (promised-above n a) (not (voted n a s f)))))))

(invariant chosen-by-a-quorum
  (using votes-are-proposed configurations-are-final)
  (hiding configuration-of)
  (forall ((s Slot) (e Entry))
    (=> (chosen s e) (exists ((c Entry)) (and (proposed-under s c) (quorum-voted c s e))))))

; ---- Theorems. The invariant implies each of them.

(theorem quorums-agree
  (using one-entry-per-ballot votes-are-proposed proposals-are-safe)
  (forall ((s Slot) (c Entry) (e Entry) (f Entry))
    (=> (and (proposed-under s c) (quorum-voted c s e) (quorum-voted c s f)) (= e f))))

(theorem decided-by-a-quorum
  (using votes-are-proposed configurations-are-final chosen-by-a-quorum)
  (hiding configuration-of)
  (forall ((s Slot) (e Entry))
    (=> (is-decided s e) (exists ((c Entry)) (and (proposed-under s c) (quorum-voted c s e))))))

; At most one entry is ever decided in a slot.
(theorem agreement
  (using one-configuration-per-slot quorums-agree decided-by-a-quorum)
  (hiding is-decided quorum-voted)
  (forall ((s Slot) (e Entry) (f Entry))
    (=> (and (is-decided s e) (is-decided s f)) (= e f))))
