// The app's own server: here "quorate dev". It alone has the app's key.

async function ask<T>(path: string, body?: BodyInit): Promise<T> {
  const answer = await fetch(
    path,
    body === undefined ? {} : { method: "POST", body },
  );
  if (!answer.ok) throw new Error(await answer.text());
  return (await answer.json()) as T;
}

export function cluster() {
  return ask<{ app: string; servers: string[] }>("/cluster");
}

export async function token(user: string): Promise<string> {
  return (await ask<{ token: string }>("/token", JSON.stringify({ user })))
    .token;
}

/** Stores a picture, and returns what a message says of it. */
export async function upload(file: File) {
  const { path } = await ask<{ path: string }>("/files", file);
  const { width, height } = await createImageBitmap(file);
  return {
    url: location.origin + path,
    name: file.name,
    size: BigInt(file.size),
    width,
    height,
  };
}

/** Returns where to load a picture from. Senders choose the URL, so only its path counts: no other host hears of the reader. */
export function picturePath(url: string): string | undefined {
  const path = URL.canParse(url) ? new URL(url).pathname : "";
  return path.startsWith("/files/") ? path : undefined;
}
