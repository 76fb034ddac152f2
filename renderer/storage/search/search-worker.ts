import { LibraryDb } from '../library-db.ts';
import type { SearchCall, SearchNews } from './search.ts';
import { openSearchEngine, type SearchEngine } from './search-engine.ts';

const tell = (news: SearchNews) => self.postMessage(news);
let engine: SearchEngine | null = null;

self.onmessage = ({ data }: MessageEvent<SearchCall | { readonly database: string }>) => {
  if ('database' in data) {
    const db = new LibraryDb({ name: data.database });
    ({ engine } = openSearchEngine(db, {
      onProgress: (progress) => tell({ progress }),
      onError: (error) => reportError(String(error)),
    }));
    return;
  }
  const answer = engine && (engine[data.ask] as (...args: readonly unknown[]) => unknown)(...data.args);
  tell({ answer });
};
