// Streaming ZIP writer, so that the files are never all in memory at once.
import { Zip, ZipDeflate, ZipPassThrough } from 'fflate';

export class ZipWriter {
  private readonly chunks: Blob[] = [];
  private readonly zip = new Zip((error, data) => {
    if (error !== null) throw error;
    this.chunks.push(new Blob([data as Uint8Array<ArrayBuffer>]));
  });

  add(name: string, bytes: Uint8Array, compress: boolean): void {
    const entry = compress ? new ZipDeflate(name, { level: 6 }) : new ZipPassThrough(name);
    // A fixed timestamp makes the archive reproducible.
    entry.mtime = '1980-01-01T12:00:00';
    this.zip.add(entry);
    entry.push(bytes, true);
  }

  end(): Blob {
    this.zip.end();
    return new Blob(this.chunks, { type: 'application/zip' });
  }
}
