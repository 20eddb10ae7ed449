import { useEffect, useState } from "react";
import { readBytes, type FileContent } from "../hooks/media/content.js";

/** Returns a URL for local content, while the component is mounted. */
export function useObjectUrl(content?: FileContent): string | undefined {
  const [made, setMade] = useState<{ content: FileContent; url: string }>();
  useEffect(() => {
    if (!content) return;
    let mounted = true;
    let url = "";
    const make = async () => {
      const data = content instanceof Blob ? content : await readBytes(content);
      if (!mounted) return;
      // Opened in a tab, SVG or HTML would run scripts as the app.
      const type = /^(image|audio|video)\/[\w.-]+$/.test(content.type)
        ? content.type
        : "application/octet-stream";
      url = URL.createObjectURL(new Blob([data], { type }));
      setMade({ content, url });
    };
    make().catch(() => {}); // sending reports a file that cannot be read
    return () => {
      mounted = false;
      if (url) URL.revokeObjectURL(url);
    };
  }, [content]);
  return made && made.content === content ? made.url : undefined;
}
