// The episodes that several kinds of claim begin or continue. An episode is a named part of a run, such as `Failover`.

export const NORMAL_OPERATION_EPISODE = 'Normal operation';
export const TWO_LEADERS_EPISODE = 'Two leaders';
export const STEP_DOWN_EPISODE = 'The leader steps down';
export const ELECTION_EPISODE = 'Election';
export const NEW_MEMBERS_EPISODE = 'New members';

const EPISODES_WITH_ELECTION: readonly string[] = [ELECTION_EPISODE, 'Failover', 'Transfer', 'Power failure'];

/** Whether an election is a part of the episode, and so does not begin another. */
export const includesElection = (episode: string): boolean => EPISODES_WITH_ELECTION.includes(episode);

export const episodeOfElection = (current: string): string => (includesElection(current) ? current : ELECTION_EPISODE);
