// In which folders a file was. One that was found in a dropped folder does not know it by itself.

const folders = new WeakMap<File, string>();

export const rememberPath = (file: File, path: string): void => void folders.set(file, path);

export const pathOf = (file: File): string => folders.get(file) ?? (file.webkitRelativePath || file.name);
