; An inductive invariant of the model in multi-paxos.sexp, and the theorems that it implies. npm run prove checks both with z3. To see
; what is proved, read the definitions and the last section.

; ---- Definitions

(define is-chosen ((s Slot))
  (exists ((e Entry)) (chosen s e)))

; A leader can count this node for the ballot and slot, now or after a sync.
(define voted ((n Node) (b Ballot) (s Slot))
  (or (accepted n b s) (exists ((r Lsn) (e Entry)) (vote-record n r b s e))))

(define quorum-voted ((c Entry) (s Slot) (e Entry))
  (exists ((b Ballot) (q NodeSet))
    (and (proposal b s e)
         (phase2-quorum q c)
         (forall ((n Node)) (=> (member n q) (or (accepted n b s) (synced-vote n b s)))))))

; An entry is decided as soon as a quorum has synced or acknowledged it, even if choose never follows because no node finds out.
(define is-decided ((s Slot) (e Entry))
  (or (chosen s e) (exists ((c Entry)) (and (configuration-of s c) (quorum-voted c s e)))))

; ---- The inductive invariant is the conjunction of the invariants below. To keep each query small, a proof assumes only its own
; invariant and what it lists under "using". NAME.next is an earlier invariant in the state after the action. A definition
; under "hiding" is treated as an arbitrary relation. Both only take assumptions away, so neither can make a false claim provable.

; The log

(invariant written-lsns-are-a-prefix
  (forall ((n Node) (p Lsn) (r Lsn))
    (=> (and (written n r) (lsn<= p r)) (written n p))))

(invariant synced-lsns-are-a-prefix
  (using written-lsns-are-a-prefix)
  (forall ((n Node) (p Lsn) (r Lsn))
    (=> (and (synced n r) (lsn<= p r)) (synced n p))))

(invariant records-are-written
  (forall ((n Node) (r Lsn) (s Slot))
    (=> (or (is-vote-in n r s) (overrides-votes n r s) (commit-record n r s)) (written n r))))

; Promises and votes

(invariant records-are-promised
  (forall ((n Node) (r Lsn) (b Ballot))
    (=> (promise-record n r b) (promised n b))))

(invariant votes-are-promises
  (forall ((n Node) (r Lsn) (b Ballot) (s Slot) (e Entry))
    (=> (vote-record n r b s e) (promise-record n r b))))

(invariant votes-are-proposed
  (forall ((n Node) (r Lsn) (b Ballot) (s Slot) (e Entry))
    (=> (vote-record n r b s e) (proposal b s e))))

; A slot's last vote is its highest.
(invariant votes-ascend
  (using written-lsns-are-a-prefix records-are-written records-are-promised votes-are-promises)
  (forall ((n Node) (s Slot) (p Lsn) (a Ballot) (f Entry) (r Lsn) (b Ballot) (e Entry))
    (=> (and (vote-record n p a s f) (vote-record n r b s e) (lsn<= p r)) (ballot<= a b))))

(invariant one-vote-per-record
  (using records-are-written)
  (forall ((n Node) (r Lsn) (s Slot) (a Ballot) (f Entry) (b Ballot) (e Entry))
    (=> (and (vote-record n r a s f) (vote-record n r b s e)) (= e f))))

(invariant accepted-votes-are-synced
  (forall ((n Node) (b Ballot) (s Slot))
    (=> (accepted n b s) (or (synced-vote n b s) (truncated n s)))))

; Reports

(invariant held-reports-are-promised
  (forall ((n Node) (b Ballot) (s Slot))
    (=> (held-report n b s) (promised n b))))

(invariant sent-reports-are-synced
  (forall ((n Node) (b Ballot) (s Slot))
    (=> (reported-on n b s) (synced-promise n b))))

(invariant reported-votes-are-proposed
  (using votes-are-proposed)
  (forall ((n Node) (b Ballot) (s Slot) (v Ballot) (e Entry))
    (=> (or (held-vote n b s v e) (reported-vote n b s v e)) (proposal v s e))))

; A Promise for b hides no vote below b: it reports that vote or a higher one.
(invariant held-reports-are-complete
  (using held-reports-are-promised votes-ascend accepted-votes-are-synced)
  (forall ((n Node) (b Ballot) (s Slot) (w Ballot))
    (=> (and (held-report n b s) (voted n w s) (ballot< w b))
        (exists ((v Ballot) (e Entry)) (and (held-vote n b s v e) (ballot<= w v))))))

(invariant sent-reports-are-complete
  (using held-reports-are-complete sent-reports-are-synced records-are-promised)
  (forall ((n Node) (b Ballot) (s Slot) (w Ballot))
    (=> (and (reported-on n b s) (voted n w s) (ballot< w b))
        (exists ((v Ballot) (e Entry)) (and (reported-vote n b s v e) (ballot<= w v))))))

; Leaders. A ballot that was used is on its owner's disk, so the owner cannot campaign with it after a restart.

(invariant candidates-own-their-ballots
  (forall ((n Node) (b Ballot))
    (=> (campaigned n b) (owns n b))))

(invariant leaders-remember-proposals
  (using candidates-own-their-ballots records-are-promised)
  (forall ((n Node) (b Ballot) (s Slot) (e Entry))
    (=> (and (proposal b s e) (owns n b))
        (and (synced-promise n b) (=> (campaigned n b) (own-proposal n b s e))))))

(invariant leaders-remember-announcements
  (using candidates-own-their-ballots records-are-promised)
  (forall ((n Node) (b Ballot) (s Slot))
    (=> (and (announced b s) (owns n b))
        (and (synced-promise n b) (=> (campaigned n b) (is-known n s))))))

(invariant one-entry-per-ballot
  (using candidates-own-their-ballots leaders-remember-proposals)
  (forall ((b Ballot) (s Slot) (e Entry) (f Entry))
    (=> (and (proposal b s e) (proposal b s f)) (= e f))))

; Learning

(invariant announced-proposals-are-chosen
  (using candidates-own-their-ballots leaders-remember-proposals leaders-remember-announcements known-entries-are-chosen)
  (forall ((b Ballot) (s Slot) (e Entry))
    (=> (and (announced b s) (proposal b s e)) (chosen s e))))

(invariant known-entries-are-chosen
  (using votes-are-proposed announced-proposals-are-chosen recoverable-entries-are-chosen)
  (hiding recoverable configuration-of is-vote-in)
  (forall ((n Node) (r Lsn) (s Slot) (e Entry))
    (=> (or (knows n s e) (sent-entry s e) (learned-record n r s e)) (chosen s e))))

(invariant checkpoints-are-chosen
  (using known-entries-are-chosen)
  (forall ((n Node) (r Lsn) (s Slot))
    (=> (or (checkpointed n s) (sent-checkpoint s) (checkpoint-record n r s)) (is-chosen s))))

; Recovery. What a node knows is in its log before the commit index that covers it, so every prefix of the log can be recovered.

(invariant truncated-slots-have-checkpoints
  (forall ((n Node) (s Slot))
    (=> (truncated n s) (synced-checkpoint n s))))

(invariant checkpoints-are-written
  (forall ((n Node) (s Slot))
    (=> (checkpointed n s) (exists ((r Lsn)) (checkpoint-record n r s)))))

(invariant known-entries-are-written
  (using written-lsns-are-a-prefix records-are-written)
  (forall ((n Node) (s Slot) (e Entry))
    (=> (knows n s e)
        (exists ((r Lsn))
          (or (overrides-votes n r s)
              (and (exists ((b Ballot)) (vote-record n r b s e))
                   (forall ((p Lsn)) (=> (is-vote-in n p s) (lsn<= p r)))))))))

(invariant committed-slots-are-known
  (forall ((n Node) (k Lsn) (s Slot))
    (=> (commit-record n k s) (is-known n s))))

(invariant commit-records-follow-their-slots
  (using written-lsns-are-a-prefix synced-lsns-are-a-prefix records-are-written checkpoints-are-written known-entries-are-written)
  (forall ((n Node) (k Lsn) (s Slot))
    (=> (commit-record n k s)
        (exists ((r Lsn)) (and (lsn<= r k) (or (overrides-votes n r s) (is-vote-in n r s)))))))

; If a prefix of the log has a commit record and a vote for an entry that is not chosen, it also has a record that hides this vote.
(invariant wrong-votes-are-hidden
  (using written-lsns-are-a-prefix synced-lsns-are-a-prefix records-are-written one-vote-per-record checkpoints-are-written
         known-entries-are-written committed-slots-are-known known-entries-are-chosen)
  (forall ((n Node) (k Lsn) (r Lsn) (b Ballot) (s Slot) (e Entry))
    (=> (and (commit-record n k s) (vote-record n r b s e) (not (chosen s e)))
        (exists ((p Lsn))
          (and (or (lsn<= p k) (lsn<= p r))
               (or (overrides-votes n p s) (and (is-vote-in n p s) (not (lsn<= p r)))))))))

; Configurations. Agreement in the prefix of a slot fixes its configuration, which in turn gives agreement in that slot.

(invariant one-chosen-entry
  (using agreement votes-are-proposed)
  (hiding configuration-of synced-vote is-vote-in)
  (forall ((s Slot) (e Entry) (f Entry))
    (=> (and (chosen s e) (chosen s f)) (= e f))))

(invariant proposals-follow-their-prefix
  (using known-entries-are-chosen checkpoints-are-chosen)
  (forall ((b Ballot) (s Slot) (e Entry))
    (=> (proposal b s e) (forall ((t Slot)) (=> (in-prefix t s) (is-chosen t))))))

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

; If b proposes e, a lower ballot that has not proposed e can never choose an entry: every Phase 2 quorum has a node that has not voted
; in that ballot, and has sent a higher promise.
(invariant proposals-are-safe
  (using reported-votes-are-proposed sent-reports-are-complete sent-reports-are-synced records-are-promised
         one-configuration-per-slot.next configurations-are-final)
  (hiding configuration-of)
  (forall ((a Ballot) (b Ballot) (s Slot) (e Entry) (c Entry) (q NodeSet))
    (=> (and (proposal b s e) (ballot< a b) (not (proposal a s e)) (proposed-under s c) (phase2-quorum q c))
        (exists ((n Node) (w Ballot)) (and (member n q) (not (voted n a s)) (reported-on n w s) (ballot< a w))))))

(invariant chosen-by-a-quorum
  (using votes-are-proposed configurations-are-final)
  (hiding configuration-of)
  (forall ((s Slot) (e Entry))
    (=> (chosen s e) (exists ((c Entry)) (and (proposed-under s c) (quorum-voted c s e))))))

; ---- Lemmas

(theorem quorums-agree
  (using one-entry-per-ballot proposals-are-safe)
  (forall ((s Slot) (c Entry) (e Entry) (f Entry))
    (=> (and (proposed-under s c) (quorum-voted c s e) (quorum-voted c s f)) (= e f))))

(theorem decided-by-a-quorum
  (using configurations-are-final chosen-by-a-quorum)
  (hiding configuration-of synced-vote)
  (forall ((s Slot) (e Entry))
    (=> (is-decided s e) (exists ((c Entry)) (and (proposed-under s c) (quorum-voted c s e))))))

; ---- Theorems. Each holds in every reachable state.

; At most one entry is ever decided in a slot.
(theorem agreement
  (using one-configuration-per-slot quorums-agree decided-by-a-quorum)
  (hiding is-decided quorum-voted)
  (forall ((s Slot) (e Entry) (f Entry))
    (=> (and (is-decided s e) (is-decided s f)) (= e f))))

; A node learns only chosen entries, and its checkpoint covers only chosen slots. No action removes a chosen entry, so by agreement no
; two nodes learn different entries in a slot, even at different times.
(theorem nodes-learn-chosen-entries
  (using known-entries-are-chosen checkpoints-are-chosen)
  (forall ((n Node) (s Slot) (e Entry))
    (and (=> (knows n s e) (chosen s e))
         (=> (checkpointed n s) (is-chosen s)))))

; In the known slots outside its checkpoint, a node sees exactly the changes that configuration-of reads.
(theorem nodes-know-the-configuration
  (using known-entries-are-chosen one-chosen-entry)
  (forall ((n Node) (t Slot) (c Entry) (s Slot))
    (=> (and (in-prefix t s) (is-known n t) (not (checkpointed n t)) (is-configuration c))
        (and (=> (knows n t c) (changes-configuration t c s))
             (=> (changes-configuration t c s) (knows n t c))))))

; Whenever a node crashes, recovery finds only chosen entries.
(theorem recoverable-entries-are-chosen
  (using synced-lsns-are-a-prefix known-entries-are-chosen wrong-votes-are-hidden)
  (forall ((n Node) (s Slot) (e Entry))
    (=> (recoverable n s e) (chosen s e))))

; It also finds a checkpoint, a learned entry or a vote for every slot up to the commit index on the disk.
(theorem recovery-has-no-gap
  (using synced-lsns-are-a-prefix truncated-slots-have-checkpoints commit-records-follow-their-slots)
  (forall ((n Node) (s Slot))
    (=> (synced-commit n s)
        (or (synced-checkpoint n s)
            (and (not (truncated n s))
                 (exists ((r Lsn)) (and (synced n r) (or (overrides-votes n r s) (is-vote-in n r s)))))))))

; A node that has sent Accepted has the vote on its disk, or a checkpoint that covers the slot.
(theorem acknowledged-votes-survive
  (using accepted-votes-are-synced truncated-slots-have-checkpoints)
  (forall ((n Node) (b Ballot) (s Slot))
    (=> (accepted n b s) (or (synced-checkpoint n s) (and (synced-vote n b s) (not (truncated n s)))))))
