// Tracks the paths of files from dropped folders, which `File` objects do not carry.

const folders = new WeakMap<File, string>();

export const rememberFilePath = (file: File, path: string): void => void folders.set(file, path);

export const filePathOf = (file: File): string => folders.get(file) ?? (file.webkitRelativePath || file.name);
