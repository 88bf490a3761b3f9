// Example tables, in the text that a user could paste.

interface TableExample {
  readonly title: string;
  readonly description: string;
  readonly text: string;
}

export const TABLE_EXAMPLES: readonly TableExample[] = [
  {
    title: 'Paxos: a majority in different ballots',
    description: 'Three of five nodes hold x. Is x chosen?',
    text: `node promised 1
      n1 3.n1 3.n1:x
      n2 4.n3 -
      n3 4.n3 4.n3:y
      n4 3.n1 3.n1:x
      n5 4.n3 1.n5:x`,
  },
  {
    title: 'Paxos: a log with a gap',
    description: 'Four slots after two leaders have failed.',
    text: `node promised 1 2 3 4
      n1 1 1:a 1:b - 1:d
      n2 2 1:a 1:b - -
      n3 2 1:a 2:b - -
      n4 2 1:a 2:b - -
      n5 2 - 2:b - 2:e`,
  },
  {
    title: 'Raft: seven different logs',
    description: 'The logs in Figure 7 of the Raft paper. Who can be elected?',
    text: `leader 1 1 1 4 4 5 5 6 6 6
      (a) 1 1 1 4 4 5 5 6 6
      (b) 1 1 1 4
      (c) 1 1 1 4 4 5 5 6 6 6 6
      (d) 1 1 1 4 4 5 5 6 6 6 7 7
      (e) 1 1 1 4 4 4 4
      (f) 1 1 1 2 2 2 3 3 3 3 3`,
  },
  {
    title: 'Raft: an old entry on a majority',
    description: 'Three of five servers have the entry of term 2, as in Figure 8. Is it committed?',
    text: `node term 1 2 3
      n1 4 1 2 4
      n2 4 1 2
      n3 4 1 2
      n4 4 1
      n5 3 1 3`,
  },
];
