// Flattens the library's public types into a list of entries, so that a test can allow additions and reject removals and changes.
import ts from 'typescript';

/** The declaration file of a module, generated as the package build generates it. */
export const emitDeclarations = (source: string): string => ts.transpileDeclaration(source, {}).outputText;

/** One entry per export, member, parameter and return type. Comments, member order and parameter names are left out. */
export function listDeclarations(declarations: string): string[] {
  const file = ts.createSourceFile('index.d.ts', declarations, ts.ScriptTarget.Latest, true);
  const printer = ts.createPrinter({ removeComments: true });
  const print = (node: ts.Node): string => printer.printNode(ts.EmitHint.Unspecified, node, file);

  const signature = (name: string, { parameters, type }: ts.SignatureDeclaration): string[] => [
    `${name} requires ${parameters.filter((p) => p.questionToken === undefined).length} arguments`,
    ...parameters.map((p, i) => `${name} argument ${i + 1}: ${print(p.type!)}`),
    `${name} returns ${print(type!)}`,
  ];

  return file.statements.filter(isExported).flatMap((statement) => {
    if (ts.isInterfaceDeclaration(statement))
      return statement.members.flatMap((member) =>
        ts.isMethodSignature(member) && member.questionToken === undefined
          ? signature(`${statement.name.text}.${print(member.name)}`, member)
          : `${statement.name.text} has ${print(member)}`,
      );
    if (ts.isFunctionDeclaration(statement)) return signature(statement.name!.text, statement);
    if (ts.isVariableStatement(statement))
      return statement.declarationList.declarations.flatMap((variable) =>
        variable.type !== undefined && ts.isFunctionTypeNode(variable.type)
          ? signature(print(variable.name), variable.type)
          : print(variable),
      );
    return print(statement);
  });
}

const isExported = (statement: ts.Statement): boolean => statement.getText().startsWith('export ');
