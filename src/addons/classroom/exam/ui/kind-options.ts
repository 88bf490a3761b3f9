// The options of the controls that select a kind of question.
import { capitalize } from '../../../../base/index.ts';
import type { ChoiceOption } from '../../../../ui/kit/ChoiceControls.tsx';
import { QUESTION_DIFFICULTIES, listTopics, topicTitleOf, type QuestionDifficulty, type QuestionTopic } from '../model/question.ts';
import { PROTOCOL_NAMES, PROTOCOL_TITLES, type ProtocolName } from '../../../../core/sim/protocol/protocol-registry.ts';

export const PROTOCOL_OPTIONS: readonly ChoiceOption<ProtocolName>[] = PROTOCOL_NAMES.map((protocol) => ({
  value: protocol,
  label: PROTOCOL_TITLES[protocol],
}));

export const DIFFICULTY_OPTIONS: readonly ChoiceOption<QuestionDifficulty>[] = QUESTION_DIFFICULTIES.map((difficulty) => ({
  value: difficulty,
  label: capitalize(difficulty),
}));

export const topicOptionsOf = (protocol: ProtocolName): ChoiceOption<QuestionTopic>[] =>
  listTopics(protocol).map((topic) => ({ value: topic, label: topicTitleOf({ protocol, topic }) }));
