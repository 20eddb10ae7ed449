import { url, type Api } from "../api.js";
import { Action } from "../ui/action.js";
import type { Values } from "../ui/form.js";

const parts = ["name", "avatar", "status"] as const;
type Profile = Partial<Record<(typeof parts)[number], string>>;

/** Empties the parts of a profile that are checked in {@link ResetFields}. */
export async function reset(
  api: Api,
  user: string,
  values: Values,
): Promise<void> {
  const chosen = parts.filter((part) => values(part));
  if (chosen.length > 0)
    await api.call(
      "POST",
      url`/v1/users/${user}/reset`,
      Object.fromEntries(chosen.map((part) => [part, true])),
    );
}

/** A box for each part of a profile. Those that a report shows are checked. */
export function ResetFields({ reported = {} }: { reported?: Profile }) {
  return parts.map((part) => (
    <label key={part}>
      <input type="checkbox" name={part} defaultChecked={!!reported[part]} />{" "}
      Reset their {part}
    </label>
  ));
}

/** The button that resets a user's name, avatar or status. */
export function ResetAction({ user }: { user: string }) {
  return (
    <Action
      label="Reset profile"
      title={`Reset the profile of ${user}`}
      run={async (api, values) => {
        if (!parts.some((part) => values(part)))
          throw new Error("Choose what to reset");
        await reset(api, user, values);
      }}
    >
      <p>
        Their earlier messages lose the name or avatar too. They can choose
        another.
      </p>
      <ResetFields />
    </Action>
  );
}
