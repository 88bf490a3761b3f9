// @vitest-environment happy-dom
// @module-tag slow
import { act, cleanup, configure, fireEvent, render, screen, waitFor, within } from '@testing-library/react';
import { strFromU8, unzipSync } from 'fflate';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { parseFragment } from '../../../../base/url-fragment.ts';
import { tableFromText } from '../../../tables/model/testing.ts';
import { FakeJobWorker, serveJobsInProcess } from '../../../../runtime/jobs/testing.ts';
import { downloadFile } from '../../../../ui/state/sharing/download.ts';
import { useRunState } from '../../../../ui/state/engine/run-state.ts';
import { toBookmarkViewModel } from '../../../../runtime/host/queries/bookmark-view-model.ts';
import { createExamFile, createPracticeQuestion, previewExam } from '../job/exam-jobs.ts';
import { DEFAULT_EXAM } from '../model/exam-request.ts';
import { changeExamQuestion, changeExamRequest, useExamStore } from '../state/exam-store.ts';
import { changeQuestionFilter, formatQuestionFragment, openQuestionLink, useQuestionStore } from '../state/question-store.ts';
import { ExamActions, ExamForm } from './ExamForm.tsx';
import { QuestionDialog } from './QuestionDialog.tsx';

vi.mock('../../../../ui/state/sharing/download.ts', () => ({ downloadFile: vi.fn(), downloadText: vi.fn() }));

// The jobs run in this thread. The timeout only ends a test that hangs.
configure({ asyncUtilTimeout: 60_000 });

beforeEach(() => {
  vi.mocked(downloadFile).mockClear();
  serveJobsInProcess({
    createPracticeQuestion: () => Promise.resolve(createPracticeQuestion),
    previewExam: () => Promise.resolve(previewExam),
    createExamFile: () => Promise.resolve(createExamFile),
  });
});
afterEach(cleanup);

const click = (name: string): boolean => fireEvent.click(screen.getByRole('button', { name }));
const openLink = (fragment: string): boolean => openQuestionLink(parseFragment(fragment).get('question')!, parseFragment(fragment));

describe('practice', () => {
  it('hides the solution until it is revealed, counts that as a miss, and keeps it when the link is followed again', async () => {
    openLink('question=raft:elected:easy&seed=3&edition=3');
    render(<QuestionDialog />);
    await screen.findByRole('table');
    expect(screen.queryByRole('region', { name: 'Solution' })).toBeNull();
    click('Show the answer');
    act(() => void openLink('question=raft:elected:easy&seed=3&edition=3'));
    expect(screen.getByRole('region', { name: 'Solution' })).toBeDefined();
    expect(useQuestionStore.getState().firstTries).toEqual([false]);
  });

  it('gives the answer, a verdict for each server, and the misconception behind the chosen option', async () => {
    openLink('question=raft:elected:medium&seed=4&edition=3');
    render(<QuestionDialog />);
    await screen.findByRole('table');
    const { options, correctIndex } = useQuestionStore.getState().question!;
    const wrong = options.findIndex((option) => option.misconception !== null);
    for (const index of [wrong, correctIndex]) {
      fireEvent.click(document.querySelectorAll('.answer')[index]!);
      click('Check');
    }
    const solution = screen.getByRole('region', { name: 'Solution' });
    expect(solution.firstChild!.textContent).toBe(`Answer: (${'abcd'[correctIndex]!}) ${options[correctIndex]!.text}`);
    const lines = within(solution).getAllByRole('listitem');
    expect(lines.map((line) => /^(n\d)Can(not)? win/.exec(line.textContent)?.[1])).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    expect(solution.textContent.match(/Why not .*?“.*?”/g)).toEqual([
      `Why not (${'abcd'[wrong]!}) ${options[wrong]!.text}? Misconception: “${options[wrong]!.misconception!.belief}.”`,
    ]);

    fireEvent.keyDown(within(solution).getAllByRole('button')[0]!, { key: 'Enter' });
    expect(useQuestionStore.getState().stage).toBe('correct');
  });

  it.each(['', '&edition=1', '&edition=2', '&edition=4'])('opens no other question for the link seed=5%s, but offers one', (edition) => {
    useQuestionStore.setState({ id: null });
    useRunState.setState({ notices: [] });
    openLink(`question=raft:elected:easy&seed=5${edition}`);
    const [notice] = useRunState.getState().notices;
    expect([useQuestionStore.getState().id, notice!.text]).toEqual([null, expect.stringContaining('another edition')]);
    notice!.action!.run();
    expect(formatQuestionFragment(useQuestionStore.getState().id!)).toBe('question=raft:elected:easy&seed=5&edition=3');
  });

  it('leaves the topic of gaps when the student changes to Raft', () => {
    openLink('question=multi-paxos:gaps:easy');
    changeQuestionFilter({ protocol: 'raft' });
    expect(useQuestionStore.getState()).toMatchObject({ filter: { topic: 'all' }, id: { kind: { protocol: 'raft', topic: 'possible' } } });
  });

  it.each(['question=raft:elected&seed=3', 'question=raft:elected:easy&seed=x', 'question=raft:elected:easy&seed=1e99'])(
    'explains the broken link %s',
    (link) => {
      useRunState.setState({ notices: [] });
      openLink(link);
      expect(useRunState.getState().notices.map((notice) => notice.title)).toEqual(['The question could not be opened']);
    },
  );
});

describe('exam form', () => {
  async function renderForm(): Promise<void> {
    const questions = [{ protocol: 'raft', topic: 'elected', difficulty: 'medium' }] as const;
    useExamStore.setState({ request: { ...DEFAULT_EXAM, questions, format: 'latex', seed: 1 }, preview: [] });
    changeExamRequest({});
    render(
      <>
        <ExamForm />
        <ExamActions />
      </>,
    );
    await screen.findByRole('table');
  }

  it('previews an added question, and saves the previewed questions with a separate key', { tags: ['soak'] }, async () => {
    await renderForm();
    fireEvent.keyDown(screen.getByRole('button', { name: 'Add a question' }), { key: 'Enter' });
    fireEvent.click(screen.getByRole('menuitem', { name: /^Generated question/ }));
    await waitFor(() => expect(screen.getAllByRole('table')).toHaveLength(2));
    click('Save the exam');
    await screen.findByText('Saved 4 variants as consensus-exam-latex.zip.');
    const files = unzipSync(new Uint8Array(await vi.mocked(downloadFile).mock.lastCall![1].arrayBuffer()));
    expect(Object.keys(files)).toEqual(['consensus-exam.tex', 'consensus-exam-key.tex']);
    const previewed = useExamStore.getState().preview[0]![1]!;
    expect(strFromU8(files['consensus-exam.tex']!)).toContain(previewed.ok && previewed.value.prompt);
  });

  it('refuses only the question that has no key, and saves its table once it has one', async () => {
    await renderForm();
    const table = tableFromText('promised 1\n1 1:a\n1 1:b\n1 -');
    const gaps = { protocol: 'multi-paxos', topic: 'gaps', difficulty: 'easy' } as const;
    act(() => changeExamRequest({ questions: [gaps, { ...gaps, isOpen: true, table }] }));
    fireEvent.click(screen.getByRole('radio', { name: 'Raft' }));
    expect(useExamStore.getState().request.questions).toMatchObject([{ protocol: 'raft', topic: 'proposed' }, gaps]);
    await screen.findByText(/^This question has no key\. The state is impossible\./);
    expect(screen.getAllByRole('table')).toHaveLength(1);
    click('Save the exam');
    await screen.findByText(/^Question 2 has no key\./);
    act(() => changeExamQuestion(1, { topic: 'possible' }));
    click('Save the exam');
    await screen.findByText(/^Saved 4 variants/);
    const files = unzipSync(new Uint8Array(await vi.mocked(downloadFile).mock.lastCall![1].arrayBuffer()));
    expect(tableFromText(strFromU8(files['question-2.md']!))).toEqual(table);
  });

  it('redraws a question and undoes that, and sets points and a written answer without a new draw', async () => {
    await renderForm();
    const tableAfter = async (button: string): Promise<string> => {
      click(button);
      await waitFor(() => expect(useExamStore.getState().isPreviewStale).toBe(false));
      return screen.getByRole('table').textContent;
    };
    const original = screen.getByRole('table').textContent;
    expect(await tableAfter('Redraw question 1')).not.toBe(original);
    expect(await tableAfter('Undo the redraw of question 1')).toBe(original);
    fireEvent.change(screen.getByLabelText('Points'), { target: { value: '2,5' } });
    fireEvent.click(screen.getByRole('switch', { name: 'Without options' }));
    expect(useExamStore.getState()).toMatchObject({ isPreviewStale: false, request: { questions: [{ points: 2.5, isOpen: true }] } });
    expect(screen.getByRole('article').textContent).toMatch(/justify your answer\.$/);
  });

  it('keeps a misconception while the question can test it', async () => {
    await renderForm();
    const targetAfter = (change: Parameters<typeof changeExamQuestion>[1]): string | undefined => {
      act(() => changeExamQuestion(0, change));
      return useExamStore.getState().request.questions[0]!.target;
    };
    expect(targetAfter({ target: 'bestLogOnly' })).toBe('bestLogOnly');
    expect(targetAfter({ difficulty: 'easy' })).toBe('bestLogOnly');
    expect(targetAfter({ topic: 'lost' })).toBe('allServers');
  });

  it('takes the seed of an earlier exam only from a key of edition 3', async () => {
    await renderForm();
    expect(screen.queryByLabelText('Seed')).toBeNull();
    fireEvent.click(screen.getByRole('radio', { name: 'Another, or none' }));
    expect([screen.queryByLabelText('Seed'), screen.getByRole('alert').textContent]).toEqual([
      null,
      expect.stringContaining('Synod 0.5.0'),
    ]);
    fireEvent.click(screen.getByRole('radio', { name: '3' }));
    fireEvent.change(screen.getByLabelText('Seed'), { target: { value: '7' } });
    fireEvent.blur(screen.getByLabelText('Seed'));
    expect(useExamStore.getState().request.seed).toBe(7);
  });

  it('shows the draw of a redrawn question, and repeats a question from its draw', async () => {
    await renderForm();
    const readTable = async (): Promise<string> => {
      await waitFor(() => expect(useExamStore.getState().isPreviewStale).toBe(false));
      return screen.getByRole('table').textContent;
    };
    click('Redraw question 1');
    click('Redraw question 1');
    const third = await readTable();
    expect(screen.getByRole('heading', { level: 4 }).textContent).toBe('Question 1, draw 3');
    act(() => changeExamQuestion(0, { draw: 1 }));
    expect(await readTable()).not.toBe(third);
    fireEvent.click(screen.getByRole('radio', { name: '3' }));
    fireEvent.change(screen.getByLabelText('Draw of question 1'), { target: { value: '3' } });
    fireEvent.blur(screen.getByLabelText('Draw of question 1'));
    expect(await readTable()).toBe(third);
  });

  it.each([
    ['Seed', '15697936599999'],
    ['Draw of question 1', '0'],
    ['Variants', '0'],
    ['Points', 'many'],
  ])('saves nothing while the field %s has the text %j', async (label, value) => {
    await renderForm();
    fireEvent.click(screen.getByRole('radio', { name: '3' }));
    fireEvent.change(screen.getByLabelText(label), { target: { value } });
    click('Save the exam');
    expect([useExamStore.getState().progress, useExamStore.getState().error]).toEqual([null, expect.stringContaining('not saved')]);
    expect(document.activeElement).toBe(screen.getByLabelText(label));
  });

  it('withholds the key of a custom table while an assignment turns the solver off', async () => {
    await renderForm();
    const bookmarks = [toBookmarkViewModel({ branch: 1, event: 9, title: 'Task', at: 0, text: 'goal leader\nsolvers off' })];
    act(() => useRunState.setState({ run: { bookmarks } as never }));
    const table = tableFromText('promised 1\n1 1:a\n1 1:b\n1 -');
    act(() => changeExamRequest({ questions: [{ protocol: 'multi-paxos', topic: 'chosen', difficulty: 'easy', isOpen: true, table }] }));
    await waitFor(() => expect(useExamStore.getState().isPreviewStale).toBe(false));
    const readForm = (): unknown[] => [
      screen.getByRole('article').textContent.includes('impossible'),
      screen.getByRole<HTMLButtonElement>('button', { name: 'Save the exam' }).disabled,
      screen.queryByText(/Open another run to save/) !== null,
    ];
    expect(readForm()).toEqual([false, true, true]);
    act(() => useRunState.setState({ run: null }));
    expect(readForm()).toEqual([true, false, false]);
  });

  it('restores a stored draft without an edition, with a notice', async () => {
    sessionStorage.setItem('synod form exam', JSON.stringify({ request: { ...DEFAULT_EXAM, title: 'Stored', seed: 0 } }));
    vi.resetModules();
    await import('../../../../protocols/register/definitions.ts');
    const { request, draftNotice } = (await import('../state/exam-store.ts')).useExamStore.getState();
    expect(request).toMatchObject({ ...DEFAULT_EXAM, title: 'Stored' });
    useExamStore.setState({ draftNotice });
    useRunState.setState({ notices: [] });
    await renderForm();
    expect(useRunState.getState().notices).toMatchObject([
      { title: 'Your draft now uses edition 3 of the questions', showsInDialog: true },
    ]);
  });

  it('has one difficulty control, unless the teacher asks for a difficulty per question', async () => {
    await renderForm();
    const choose = (name: string): boolean => fireEvent.click(screen.getByRole('radio', { name }));
    const countSelects = (): number => screen.queryAllByRole('combobox', { name: /^Difficulty/ }).length;
    expect(countSelects()).toBe(0);
    choose('Per question');
    expect(countSelects()).toBe(1);
    choose('Easy');
    await screen.findByRole('table');
    expect([countSelects(), useExamStore.getState().request.questions[0]!.difficulty]).toEqual([0, 'easy']);
  });

  it('shows progress, and saves nothing after Cancel', async () => {
    await renderForm();
    const worker = FakeJobWorker.install<'createExamFile'>();
    click('Save the exam');
    act(() => worker.progress({ stage: 'questions', variantsDone: 3 }));
    expect(screen.getByText('Generating variants: 3 of 4.')).toBeDefined();
    click('Cancel');
    await worker.finish({ name: 'late.zip', blob: new Blob() });
    expect([worker.terminated, vi.mocked(downloadFile).mock.calls]).toEqual([true, []]);
  });
});
