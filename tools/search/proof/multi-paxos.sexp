; A model of Multi-Paxos with membership changes, unsynced writes, crashes, learning, truncation and recovery. The invariant and the
; theorems are in multi-paxos-proof.sexp. Formulas are in SMT-LIB, and model.ts defines the forms around them. Rule numbers refer to
; src/protocols/paxos/SPEC.md.
;
; Variables: m, n are nodes; a, b, v, w ballots; s, t, u slots; e, f entries; c, d configurations; k, p, r LSNs; q is a set of nodes.

; ---- Sorts. Nothing limits their sizes.

(sort Node)
(sort NodeSet)
(sort Ballot)
(sort Slot)
(sort Entry)
; A log sequence number: the position of a record in a node's log on disk.
(sort Lsn)

; ---- Symbols that are fixed for a run. The proof holds for every meaning of them that satisfies the axioms.

(fixed member (Node NodeSet))
(fixed ballot< (Ballot Ballot))
(fixed slot< (Slot Slot))
(fixed lsn<= (Lsn Lsn))
(fixed owns (Node Ballot))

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

(axiom ballots-have-one-owner
  (forall ((m Node) (n Node) (b Ballot)) (=> (and (owns m b) (owns n b)) (= m n))))

; LSNs are integers.
(axiom lsns-are-ordered
  (forall ((k Lsn) (p Lsn) (r Lsn))
    (and (or (lsn<= p r) (lsn<= r p))
         (=> (and (lsn<= p r) (lsn<= r p)) (= p r))
         (=> (and (lsn<= k p) (lsn<= p r)) (lsn<= k r)))))

; Slots are integers.
(axiom slots-are-ordered
  (forall ((s Slot) (t Slot)) (or (slot< s t) (= s t) (slot< t s))))

; The two quorum sizes of a configuration add up to more than its number of members (rules F1, F3). Quorums of different
; configurations need not intersect, and neither do two quorums of the same phase.
(axiom quorums-intersect
  (forall ((c Entry) (q1 NodeSet) (q2 NodeSet))
    (=> (and (phase1-quorum q1 c) (phase2-quorum q2 c))
        (exists ((n Node)) (and (member n q1) (member n q2))))))

; ---- State. Every relation is empty at first.

; A node's log. The written LSNs are a prefix of all LSNs, and the synced ones are a prefix of those.

(state written (Node Lsn))
(state synced (Node Lsn))
; The record promises this ballot or a higher one. A vote's record is also a promise.
(state promise-record (Node Lsn Ballot))
(state vote-record (Node Lsn Ballot Slot Entry))
(state learned-record (Node Lsn Slot Entry))
; The record's commit index, or its checkpoint, covers the slot. The model has no checkpoint contents.
(state commit-record (Node Lsn Slot))
(state checkpoint-record (Node Lsn Slot))
; The node has discarded the slot. Its records stay in the relations above, but no promise and no recovery can read them.
(state truncated (Node Slot))

; A node's memory, which a restart replaces.

; The node's promise is this ballot or a higher one.
(state promised (Node Ballot))
(state campaigned (Node Ballot))
(state own-proposal (Node Ballot Slot Entry))
; The node has learned that the entry is chosen.
(state knows (Node Slot Entry))
; The node has a checkpoint that covers the slot. It may not be synced yet.
(state checkpointed (Node Slot))
; A Promise that waits for a sync. See reported-on and reported-vote.
(state held-report (Node Ballot Slot))
(state held-vote (Node Ballot Slot Ballot Entry))

; Sent messages. They are never removed and need not be read, so they can be lost, delayed, reordered and duplicated.

; The node's Promise for the ballot covers the slot.
(state reported-on (Node Ballot Slot))
; That Promise reports a vote, with the second ballot and the entry.
(state reported-vote (Node Ballot Slot Ballot Entry))
(state proposal (Ballot Slot Entry))
; Accepted names no entry.
(state accepted (Node Ballot Slot))
; The ballot's leader has sent a commit index that covers the slot.
(state announced (Ballot Slot))
(state sent-entry (Slot Entry))
(state sent-checkpoint (Slot))

; History, which belongs to no node.

; Some node has counted a quorum for the entry. Preconditions read this only through configuration-of.
(state chosen (Slot Entry))
; Some leader has proposed in the slot while this was the slot's configuration. Only the invariant reads this relation.
(state proposed-under (Slot Entry))

; ---- Definitions

(define ballot<= ((a Ballot) (b Ballot))
  (not (ballot< b a)))

(define changes-configuration ((t Slot) (c Entry) (s Slot))
  (and (in-prefix t s) (chosen t c) (is-configuration c)))

; The configuration of s is the last one chosen in a slot up to s − α, or the initial one. This depends on the state: while the
; prefix has a gap, the configuration can still change, and without agreement a slot can have several. The theorem
; nodes-know-the-configuration shows that a node that knows the prefix finds the same configurations in it.
(define configuration-of ((s Slot) (c Entry))
  (or (and (= c initial-configuration)
           (forall ((u Slot) (d Entry)) (not (changes-configuration u d s))))
      (exists ((t Slot))
        (and (changes-configuration t c s)
             (forall ((u Slot) (d Entry)) (=> (slot< t u) (not (changes-configuration u d s))))))))

(define promised-above ((n Node) (b Ballot))
  (exists ((a Ballot)) (and (promised n a) (ballot< b a))))

(define is-known ((n Node) (s Slot))
  (or (checkpointed n s) (exists ((e Entry)) (knows n s e))))

(define stored-vote ((n Node) (r Lsn) (b Ballot) (s Slot) (e Entry))
  (and (vote-record n r b s e) (not (truncated n s))))

(define is-vote-in ((n Node) (r Lsn) (s Slot))
  (exists ((b Ballot) (e Entry)) (vote-record n r b s e)))

(define last-vote ((n Node) (b Ballot) (s Slot) (e Entry))
  (exists ((r Lsn))
    (and (stored-vote n r b s e)
         (forall ((p Lsn)) (=> (is-vote-in n p s) (lsn<= p r))))))

; Recovery takes the slot from this record, and ignores the slot's votes.
(define overrides-votes ((n Node) (r Lsn) (s Slot))
  (or (checkpoint-record n r s) (exists ((e Entry)) (learned-record n r s e))))

(define synced-promise ((n Node) (b Ballot))
  (exists ((r Lsn)) (and (synced n r) (promise-record n r b))))

(define synced-vote ((n Node) (b Ballot) (s Slot))
  (exists ((r Lsn) (e Entry)) (and (synced n r) (vote-record n r b s e))))

(define synced-commit ((n Node) (s Slot))
  (exists ((r Lsn)) (and (synced n r) (commit-record n r s))))

(define synced-checkpoint ((n Node) (s Slot))
  (exists ((r Lsn)) (and (synced n r) (checkpoint-record n r s))))

; Recovery takes a chosen entry from a learned record or, up to the commit index, from the slot's last vote (rule D7).
(define recoverable ((n Node) (s Slot) (e Entry))
  (exists ((r Lsn))
    (and (synced n r)
         (not (truncated n s))
         (or (learned-record n r s e)
             (and (exists ((b Ballot)) (vote-record n r b s e))
                  (synced-commit n s)
                  (forall ((p Lsn))
                    (=> (synced n p) (and (not (overrides-votes n p s)) (=> (is-vote-in n p s) (lsn<= p r))))))))))

; ---- Actions. An action can happen at any time, with any arguments that satisfy its preconditions. Node n acts, member or not.
; Where the engine has an index, an action takes any set of slots. A record is written at LSN r. The engine appends every record, but
; only votes and commit indexes need that precondition.

; Phase 1

; A node never has to give up a ballot, so stepping down is no action.
(action campaign ((n Node) (b Ballot))
  (require own-ballot
    (owns n b))
  (require new-ballot
    (not (promised n b)))
  (update campaigned (m a)
    (or (campaigned m a) (and (= m n) (= a b)))))

; Rule A1.
(action promise ((n Node) (r Lsn) (b Ballot))
  (require promise-not-lower
    (not (promised-above n b)))
  (update promised (m a)
    (ite (= m n) (ballot<= a b) (promised m a)))
  (update promise-record (m p a)
    (or (promise-record m p a) (and (= m n) (= p r) (ballot<= a b))))
  (update written (m p)
    (or (written m p) (and (= m n) (lsn<= p r)))))

; The node builds a Promise (rules A2, L2). It can do so again, also after it has voted in b.
(action report ((n Node) (b Ballot) (slots (Slot)) (reports (Slot Ballot Entry)))
  (require has-promised
    (promised n b))
  (require omit-truncated
    (forall ((s Slot)) (=> (slots s) (not (truncated n s)))))
  (require report-last-vote
    (and (forall ((s Slot) (v Ballot) (e Entry))
           (=> (reports s v e) (last-vote n v s e)))
         (forall ((s Slot) (r Lsn) (w Ballot) (f Entry))
           (=> (and (slots s) (stored-vote n r w s f))
               (exists ((v Ballot) (e Entry)) (reports s v e))))))
  (update held-report (m a s)
    (or (held-report m a s) (and (= m n) (= a b) (slots s))))
  (update held-vote (m a s v e)
    (or (held-vote m a s v e) (and (= m n) (= a b) (reports s v e)))))

; Rule D2. Since it built the message, the node may have promised, voted or truncated.
(action send-promise ((n Node) (b Ballot))
  (require promise-synced
    (synced-promise n b))
  (update reported-on (m a s)
    (or (reported-on m a s) (and (= m n) (= a b) (held-report n b s))))
  (update reported-vote (m a s v e)
    (or (reported-vote m a s v e) (and (= m n) (= a b) (held-vote n b s v e)))))

; Phase 2

; The leader uses the promises of the nodes in heard. These can be more than a quorum, and need not be members (rules L1 to L5, M4).
; It remembers its proposals only until a restart, so its ballot must be on disk (rule D1).
(action propose ((n Node) (b Ballot) (s Slot) (e Entry) (heard (Node)))
  (require has-campaigned
    (campaigned n b))
  (require one-proposal
    (forall ((f Entry)) (=> (own-proposal n b s f) (= f e))))
  (require known-prefix
    (forall ((t Slot)) (=> (in-prefix t s) (is-known n t))))
  (require promise-quorum
    (exists ((c Entry) (q NodeSet))
      (and (configuration-of s c)
           (phase1-quorum q c)
           (forall ((m Node)) (=> (member m q) (and (heard m) (reported-on m b s)))))))
  (require highest-vote
    (or (forall ((m Node) (w Ballot) (f Entry)) (not (and (heard m) (reported-vote m b s w f))))
        (exists ((v Ballot))
          (and (exists ((m Node)) (and (heard m) (reported-vote m b s v e)))
               (forall ((m Node) (w Ballot) (f Entry))
                 (=> (and (heard m) (reported-vote m b s w f)) (ballot<= w v)))))))
  (require ballot-synced
    (synced-promise n b))
  (require slot-not-known
    (not (is-known n s)))
  (update own-proposal (m a t f)
    (or (own-proposal m a t f) (and (= m n) (= a b) (= t s) (= f e))))
  (update proposal (a t f)
    (or (proposal a t f) (and (= a b) (= t s) (= f e))))
  (update proposed-under (t c)
    (or (proposed-under t c) (and (= t s) (configuration-of s c)))))

; Rule A3. A late Accept can replace the vote from which recovery would read a chosen entry, which then needs its own record (rule D7).
(action vote ((n Node) (r Lsn) (b Ballot) (s Slot) (e Entry))
  (require append-only
    (not (written n r)))
  (require proposed
    (proposal b s e))
  (require vote-not-lower
    (not (promised-above n b)))
  (require keep-chosen-entry
    (forall ((f Entry)) (=> (knows n s f) (or (= f e) (exists ((p Lsn)) (overrides-votes n p s))))))
  (update vote-record (m p a t f)
    (or (vote-record m p a t f) (and (= m n) (= p r) (= a b) (= t s) (= f e))))
  (update promised (m a)
    (ite (= m n) (ballot<= a b) (promised m a)))
  (update promise-record (m p a)
    (or (promise-record m p a) (and (= m n) (= p r) (ballot<= a b))))
  (update written (m p)
    (or (written m p) (and (= m n) (lsn<= p r)))))

; Rule D3.
(action send-accepted ((n Node) (b Ballot) (s Slot))
  (require vote-synced
    (synced-vote n b s))
  (update accepted (m a t)
    (or (accepted m a t) (and (= m n) (= a b) (= t s)))))

; In a truncated slot, a node answers Accepted without storing a vote, whatever the entry is (rule A6). No later Promise covers the slot.
(action accept-truncated ((n Node) (b Ballot) (s Slot))
  (require slot-truncated
    (truncated n s))
  (require vote-not-lower
    (not (promised-above n b)))
  (update accepted (m a t)
    (or (accepted m a t) (and (= m n) (= a b) (= t s)))))

; Learning

; The node counts a quorum of Accepted messages (rule R1). Its own vote need not be among them, or synced.
(action choose ((n Node) (b Ballot) (s Slot) (e Entry))
  (require vote-quorum
    (exists ((c Entry) (q NodeSet))
      (and (configuration-of s c)
           (phase2-quorum q c)
           (forall ((m Node)) (=> (member m q) (accepted m b s))))))
  (require own-vote
    (last-vote n b s e))
  (update chosen (t f)
    (or (chosen t f) (and (= t s) (= f e))))
  (update knows (m t f)
    (or (knows m t f) (and (= m n) (= t s) (= f e)))))

; A leader sends its commit index. The index passes a slot only if the leader's own proposal, if any, is the chosen entry (rule L7).
(action announce ((n Node) (b Ballot) (slots (Slot)))
  (require has-campaigned
    (campaigned n b))
  (require ballot-synced
    (synced-promise n b))
  (require known-slots
    (forall ((s Slot)) (=> (slots s) (is-known n s))))
  (require not-superseded
    (forall ((s Slot) (e Entry)) (=> (and (slots s) (own-proposal n b s e)) (knows n s e))))
  (update announced (a s)
    (or (announced a s) (and (= a b) (slots s)))))

; A follower learns from the commit index of ballot b that its vote in that ballot is chosen (rule R2).
(action learn ((n Node) (b Ballot) (s Slot) (e Entry))
  (require was-announced
    (announced b s))
  (require own-vote
    (last-vote n b s e))
  (update knows (m t f)
    (or (knows m t f) (and (= m n) (= t s) (= f e)))))

; One entry of a catch-up reply.
(action send-entry ((n Node) (s Slot) (e Entry))
  (require known-entry
    (knows n s e))
  (update sent-entry (t f)
    (or (sent-entry t f) (and (= t s) (= f e)))))

(action write-learned ((n Node) (r Lsn) (s Slot) (e Entry))
  (require known-or-received
    (or (knows n s e) (sent-entry s e)))
  (update learned-record (m p t f)
    (or (learned-record m p t f) (and (= m n) (= p r) (= t s) (= f e))))
  (update knows (m t f)
    (or (knows m t f) (and (= m n) (= t s) (= f e))))
  (update written (m p)
    (or (written m p) (and (= m n) (lsn<= p r)))))

; The engine puts its commit index into other records. A separate record allows the same crashes, and more.
(action write-commit-index ((n Node) (r Lsn) (slots (Slot)))
  (require append-only
    (not (written n r)))
  (require known-slots
    (forall ((s Slot)) (=> (slots s) (is-known n s))))
  (update commit-record (m p s)
    (or (commit-record m p s) (and (= m n) (= p r) (slots s))))
  (update written (m p)
    (or (written m p) (and (= m n) (lsn<= p r)))))

; Checkpoints

; Rule R5.
(action send-checkpoint ((n Node) (slots (Slot)))
  (require known-slots
    (forall ((s Slot)) (=> (slots s) (is-known n s))))
  (update sent-checkpoint (s)
    (or (sent-checkpoint s) (slots s))))

; The node takes or installs a checkpoint, and relies on it before it is synced (rules C1, C6).
(action write-checkpoint ((n Node) (r Lsn) (slots (Slot)))
  (require known-or-received
    (forall ((s Slot)) (=> (slots s) (or (is-known n s) (sent-checkpoint s)))))
  (update checkpoint-record (m p s)
    (or (checkpoint-record m p s) (and (= m n) (= p r) (slots s))))
  (update checkpointed (m s)
    (or (checkpointed m s) (and (= m n) (slots s))))
  (update written (m p)
    (or (written m p) (and (= m n) (lsn<= p r)))))

; Rule D6. No crash undoes a truncation.
(action truncate ((n Node) (slots (Slot)))
  (require checkpoint-synced
    (forall ((s Slot)) (=> (slots s) (synced-checkpoint n s))))
  (update truncated (m s)
    (or (truncated m s) (and (= m n) (slots s)))))

; Syncs and crashes

; The records up to r become durable. Later records, such as those written during the fsync, stay unsynced.
(action sync ((n Node) (r Lsn))
  (update synced (m p)
    (or (synced m p) (and (= m n) (written n p) (lsn<= p r)))))

; The node loses its memory and its unsynced records, and recovers a promise, a checkpoint and chosen entries (rule D7). A crash that
; keeps a prefix of the unsynced records is a sync and a restart. A node that is down, or has lost its disk, takes no actions.
(action restart ((n Node) (b Ballot) (slots (Slot)) (entries (Slot Entry)))
  (require recover-promise
    (forall ((a Ballot)) (=> (synced-promise n a) (ballot<= a b))))
  (require checkpoint-synced
    (forall ((s Slot)) (=> (slots s) (synced-checkpoint n s))))
  (require recover-entries
    (forall ((s Slot) (e Entry)) (=> (entries s e) (recoverable n s e))))
  (require recover-commit-index
    (forall ((s Slot)) (=> (synced-commit n s) (or (slots s) (exists ((e Entry)) (entries s e))))))
  (update promise-record (m p a) (and (promise-record m p a) (=> (= m n) (synced n p))))
  (update vote-record (m p a s e) (and (vote-record m p a s e) (=> (= m n) (synced n p))))
  (update learned-record (m p s e) (and (learned-record m p s e) (=> (= m n) (synced n p))))
  (update commit-record (m p s) (and (commit-record m p s) (=> (= m n) (synced n p))))
  (update checkpoint-record (m p s) (and (checkpoint-record m p s) (=> (= m n) (synced n p))))
  (update promised (m a) (ite (= m n) (ballot<= a b) (promised m a)))
  (update checkpointed (m s) (ite (= m n) (slots s) (checkpointed m s)))
  (update knows (m s e) (ite (= m n) (entries s e) (knows m s e)))
  (update campaigned (m a) (and (not (= m n)) (campaigned m a)))
  (update own-proposal (m a s e) (and (not (= m n)) (own-proposal m a s e)))
  (update held-report (m a s) (and (not (= m n)) (held-report m a s)))
  (update held-vote (m a s v e) (and (not (= m n)) (held-vote m a s v e))))
