// Lists the submitted files that do not affect a grade, each with the reason.
import { fileNameOf, type RosterEntry } from '../submissions/submission-roster.ts';

export function IgnoredFilesTable({ files }: { readonly files: readonly RosterEntry[] }) {
  return (
    <div className="kit-table-frame grades-table" tabIndex={0} role="group" aria-label="Ignored files, table">
      <table className="kit-table">
        <caption className="unseen">Files that do not affect a grade</caption>
        <thead>
          <tr>
            <th scope="col">Student or file</th>
            <th scope="col">Ignored file and reason</th>
          </tr>
        </thead>
        <tbody>
          {files.map(({ id, student, path, refusal }) => (
            <tr key={id}>
              <th scope="row">{student || fileNameOf(path)}</th>
              <td className="grades-file">
                {refusal}
                <small>{path}</small>
              </td>
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
