import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { useCreateChat, type GroupKind } from "../hooks/people/create.js";
import { Button, FormDialog, SelectField, TextField } from "./form.js";
import type { NewChatDialogProps } from "./props.js";

const texts = {
  work: ["kindWork", "kindWorkHint"],
  public: ["kindPublic", "kindPublicHint"],
  community: ["kindCommunity", "kindCommunityHint"],
  live: ["kindLive", "kindLiveHint"],
} as const;

export function NewChatDialog({
  kinds = Object.keys(texts) as GroupKind[],
  onCreated,
  onClose,
}: NewChatDialogProps): ReactNode {
  const { strings, UserPicker, JoinDialog } = useConfig();
  const create = useCreateChat();
  const [members, setMembers] = useState<string[]>([]);
  const [kind, setKind] = useState(kinds[0] ?? "work");
  const [joining, setJoining] = useState(false);
  if (joining) return <JoinDialog onJoined={onCreated} onClose={onClose} />;
  return (
    <FormDialog
      label={strings.newChat}
      action={strings.start}
      onSubmit={async (field) => {
        const name = field("name");
        if (!name && members.length === 0)
          throw new Error(strings.chooseSomeone);
        onCreated(await create({ kind, members, name, id: field("id") }));
      }}
      onClose={onClose}
      extra={
        <Button onClick={() => setJoining(true)}>{strings.findGroup}</Button>
      }
    >
      {kind !== "live" && (
        <UserPicker
          label={strings.people}
          value={members}
          onChange={setMembers}
          autoFocus={kind === kinds[0]}
        />
      )}
      <TextField
        label={strings.groupName}
        name="name"
        required={kind !== "work"}
        placeholder={kind === "work" ? strings.optional : undefined}
      />
      {kinds.length > 1 && (
        <>
          <SelectField
            label={strings.groupKind}
            options={kinds.map((one) => [one, strings[texts[one][0]]])}
            value={kind}
            onChange={setKind}
          />
          <small>{strings[texts[kind][1]]}</small>
        </>
      )}
      {kind !== "work" && (
        <TextField
          label={strings.groupId}
          name="id"
          placeholder={strings.optional}
          autoCapitalize="none"
        />
      )}
    </FormDialog>
  );
}
