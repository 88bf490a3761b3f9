// "Find a violation" drawer: the search form, progress and result. The search runs in a worker (features/search/state/search.ts).
import { useRandomSearch } from '../state/search.ts';
import { ViolationCard, NoViolationCard } from './ViolationCard.tsx';
import { SearchProgressView } from './SearchProgressView.tsx';
import { SearchForm } from './SearchForm.tsx';
import { describeRandomSearchStatus } from './describe-search.ts';
import { Status } from '../../../ui/kit/Status.tsx';
import './search.css';

export function SearchDrawer() {
  const search = useRandomSearch();
  const { stage, result, progress, error } = search;
  return (
    <div className="kit-sections">
      <SearchForm search={search} />
      <Status className="unseen">{describeRandomSearchStatus(search)}</Status>
      {stage === 'failed' && (
        <p className="kit-stack-loose search-failed" role="alert">
          <b>Testing stopped with an error:</b> {error} The results so far are shown below. You can start again.
        </p>
      )}
      {stage === 'done' && result!.found !== null && <ViolationCard result={result!} />}
      {stage === 'done' && result!.found === null && <NoViolationCard result={result!} query={search.activeRequest!} />}
      {progress !== null && <SearchProgressView search={search} progress={progress} />}
    </div>
  );
}
