import { parseJson } from "../../client/src/json.js";
import { QuorateError, invalid, type ErrorCode } from "./error.js";
import { Retries, isRetryable, type Limits } from "./retries.js";

/** The options of one call. Its limits replace those of the client. */
export interface CallOptions extends Limits {
  /**
   * For a day, an operation with the same key and request runs only once. Printable ASCII.
   * Default: a random one, which covers the call's own retries. Admin routes take none.
   */
  idempotencyKey?: string;
  /** Ends the call, which then throws the signal's reason. The request may still run. */
  signal?: AbortSignal;
}

/** An HTTP request that any node can serve. */
export interface HttpRequest {
  method: string;
  path: string;
  headers?: Record<string, string>;
  body?: string | Uint8Array<ArrayBuffer>;
}

/** The system's errors that occur before any byte of a request is sent. */
const connectErrors =
  /^(ECONNREFUSED|ENOTFOUND|EAI_AGAIN|UND_ERR_CONNECT_TIMEOUT)$/;

/**
 * Sends requests to a cluster. It stays with one server, so that connections are reused, until an attempt fails there.
 * Then all calls move to the next. It knows no key, because the links of files need none.
 */
export class Transport {
  readonly #servers: string[];
  readonly #fetch: typeof fetch | undefined;
  #current = 0;

  constructor(servers: readonly string[], customFetch?: typeof fetch) {
    this.#servers = servers.map(baseUrl);
    this.#fetch = customFetch;
  }

  /** Returns the JSON of a successful response, after as many attempts as are safe and allowed. */
  async send<T>(
    request: HttpRequest,
    repeatable: boolean,
    options: CallOptions,
  ): Promise<T> {
    for (const retries = new Retries(options); ;) {
      try {
        return await this.sendOnce<T>(request, options);
      } catch (error) {
        if (!isRetryable(error, repeatable)) throw error;
        if (!(await retries.wait(error as QuorateError))) throw error;
      }
    }
  }

  /** Makes one attempt, and returns the JSON of a successful response. */
  async sendOnce<T>(request: HttpRequest, options: CallOptions): Promise<T> {
    const attempt = this.#begin(options);
    return attempt.within(async () => {
      const response = await this.#open(attempt, request);
      const body = parseObject(await response.text());
      if (!body) throw foreignResponse(attempt.server, response);
      return body as T;
    });
  }

  /** Makes one attempt, and yields a successful response's body. The timeout applies to each chunk. */
  async *stream(
    request: HttpRequest,
    status: number,
    options: CallOptions,
  ): AsyncGenerator<Uint8Array, void> {
    const attempt = this.#begin(options);
    try {
      const response = await attempt.within(() => this.#open(attempt, request));
      if (response.status !== status || !response.body)
        throw foreignResponse(attempt.server, response);
      for (const reader = response.body.getReader(); ;) {
        const { done, value } = await attempt.within(() => reader.read());
        if (done) return;
        yield value;
      }
    } finally {
      attempt.close();
    }
  }

  #begin(options: CallOptions): Attempt {
    const index = this.#current;
    return new Attempt(this.#servers[index]!, options, () => {
      // Calls that fail together move on by only one server.
      if (this.#current === index)
        this.#current = (index + 1) % this.#servers.length;
    });
  }

  async #open(attempt: Attempt, request: HttpRequest): Promise<Response> {
    const { path, ...init } = request;
    const response = await (this.#fetch ?? fetch)(attempt.server + path, {
      ...init,
      signal: attempt.signal,
      redirect: "manual", // a redirect would turn a POST into a GET, or take the key elsewhere
      cache: "no-store", // Next.js would cache some responses
    });
    if (response.ok) return response;
    const { code, error, app_code, app_detail } =
      parseObject(await response.text()) ?? {};
    if (typeof code !== "string" || typeof error !== "string")
      throw foreignResponse(attempt.server, response);
    throw new QuorateError(code as ErrorCode, error, {
      ...detailsOf(response),
      appCode: app_code as number | undefined,
      appDetail: app_detail as string | undefined,
    });
  }
}

/** One request to one server, with its timeout. */
class Attempt {
  readonly #controller = new AbortController();
  readonly signal = this.#controller.signal;
  readonly server: string;
  readonly #options: CallOptions;
  readonly #failOver: () => void;

  constructor(server: string, options: CallOptions, failOver: () => void) {
    this.server = server;
    this.#options = options;
    this.#failOver = failOver;
  }

  readonly close = (): void => this.#controller.abort();

  /** Runs a step within the timeout. It throws a QuorateError, or the reason of the caller's signal. */
  async within<T>(step: () => Promise<T>): Promise<T> {
    const { signal, timeoutMillis = 30_000 } = this.#options;
    signal?.throwIfAborted();
    signal?.addEventListener("abort", this.close);
    const timer = setTimeout(this.close, timeoutMillis);
    try {
      return await step();
    } catch (cause) {
      signal?.throwIfAborted();
      const error =
        cause instanceof QuorateError
          ? cause
          : this.#noResponse(cause, timeoutMillis);
      if (isRetryable(error, true) && error.status !== 429) this.#failOver();
      throw error;
    } finally {
      clearTimeout(timer);
      signal?.removeEventListener("abort", this.close);
    }
  }

  #noResponse(cause: unknown, timeoutMillis: number): QuorateError {
    const from = `no response from ${this.server}`;
    if (this.signal.aborted)
      return new QuorateError(
        "unavailable",
        `${from} within ${timeoutMillis} ms: the request may still run`,
      );
    // Node.js only says "fetch failed", and has the reason in the cause.
    const inner = ((cause as Error | undefined)?.cause ?? cause ?? {}) as {
      code?: string;
      message?: string;
    };
    const notRun = connectErrors.test(inner.code ?? "");
    const advice = notRun
      ? "check the address, and that the node runs"
      : "the request may have run";
    return new QuorateError(
      "unavailable",
      `${from} (${inner.message || inner.code}): ${advice}`,
      { cause, notRun },
    );
  }
}

function baseUrl(server: string, index: number): string {
  const url = URL.canParse(server) ? new URL(server) : undefined;
  // The text stays out of the error, since it may have a password, or be a misplaced key.
  if (
    !url ||
    !/^https?:$/.test(url.protocol) ||
    url.href !== url.origin + url.pathname
  )
    throw invalid(
      `server ${index + 1} must be a URL such as http://127.0.0.1:7400, without a password or a query`,
    );
  return url.href.replace(/\/+$/, "");
}

function parseObject(text: string): Record<string, unknown> | undefined {
  try {
    const value = parseJson(text);
    return value && typeof value === "object" ? { ...value } : undefined;
  } catch {
    return undefined;
  }
}

function detailsOf({ status, headers }: Response) {
  return {
    status,
    retryAfter: Number(headers.get("Retry-After")) || undefined,
    notRun: status === 429 || headers.get("X-Quorate-Done") === "no",
  };
}

/** Returns the error for a response that is not Quorate's. Its body may echo the request's key, so it is left out. */
function foreignResponse(server: string, response: Response): QuorateError {
  const { status } = response;
  return new QuorateError(
    status === 429 ? "limit" : status >= 500 ? "unavailable" : "internal",
    `${server} answered with status ${status}, but not as Quorate does: check the address, and any proxy before the node`,
    detailsOf(response),
  );
}
