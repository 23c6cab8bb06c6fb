/** Loads the scripts that the page needs only later. A script element also works if the page was opened from disk. */

const loading = new Map<string, Promise<void>>();

/** Loads a file beside the page once. After a failure, the next call tries again. */
export function loadScript(file: string): Promise<void> {
  const loaded =
    loading.get(file) ??
    new Promise<void>((resolve, reject) => {
      const script = document.createElement("script");
      script.src = file;
      script.onload = () => resolve();
      script.onerror = () => {
        loading.delete(file);
        reject(new Error(`${file} could not be loaded`));
      };
      document.head.append(script);
    });
  loading.set(file, loaded);
  return loaded;
}
