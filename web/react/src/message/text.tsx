import type { ReactNode } from "react";

/** A link that opens in a new tab. With any scheme but http, https and mailto, it is only its text. */
export function Link({
  href = "",
  children,
}: {
  href?: string;
  children?: ReactNode;
}): ReactNode {
  if (!/^(https?:\/\/|mailto:)/i.test(href)) return children;
  return (
    <a
      href={href}
      title={href}
      target="_blank"
      rel="noopener noreferrer nofollow ugc"
    >
      {children}
    </a>
  );
}

// A URL ends at white space, at a control or bidi character, and at Chinese or Arabic punctuation.
const urlPattern =
  /(\b(?:https?:\/\/|www\.)[\p{L}\p{N}][^\s\p{C}<>"“”‘’…،؛؟\u3001-\u303f\uff01-\uff20]*)/iu;

/** Drops the punctuation of the sentence from the end of a URL. Brackets that the URL has opened stay. */
function trimUrl(url: string): string {
  let unopened = url.split(/[)\]]/).length - url.split(/[([]/).length;
  let end = url.length;
  while (
    ".,;:!?'*".includes(url[end - 1]!) ||
    (")]".includes(url[end - 1]!) && unopened-- > 0)
  )
    end--;
  return url.slice(0, end);
}

/** What a user wrote, character for character. Web addresses become links. */
export function PlainText({ text }: { text: string }): ReactNode {
  return (
    <p className="qr-text" dir="auto">
      {text.split(urlPattern).flatMap((part, i): ReactNode[] => {
        if (i % 2 === 0) return [part];
        const url = trimUrl(part);
        return [
          <Link key={i} href={url.replace(/^www\./i, "https://$&")}>
            {url}
          </Link>,
          part.slice(url.length),
        ];
      })}
    </p>
  );
}
