import { Join } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useOfficialAccount } from "../hooks/discover/accounts.js";
import { useAction } from "../hooks/people/action.js";
import { useRights } from "../hooks/people/rights.js";
import { useNavigation } from "../navigation.js";
import { Button, ErrorNote, FormDialog } from "../people/form.js";
import type { AccountActionsProps } from "./props.js";

export function AccountActions({ account }: AccountActionsProps): ReactNode {
  const strings = useStrings();
  const { openChat } = useNavigation();
  const { subscribed, setSubscribed, openPrivateChat } =
    useOfficialAccount(account);
  const open = useRights(account).info?.policy?.join === Join.ANYONE;
  const { busy, error, run } = useAction();
  const [leaving, setLeaving] = useState(false);
  return (
    <div className="qr-account-actions">
      {openChat && (subscribed || open) && (
        <Button
          className="qr-primary"
          aria-disabled={busy}
          onClick={() => run(async () => openChat(await openPrivateChat()))}
        >
          {strings.writeToAccount}
        </Button>
      )}
      {subscribed && (
        <Button onClick={() => setLeaving(true)}>{strings.unsubscribe}</Button>
      )}
      <ErrorNote error={error} />
      {leaving && (
        <FormDialog
          label={strings.unsubscribe}
          action={strings.unsubscribe}
          danger
          onSubmit={() => setSubscribed(false).then(() => openChat?.(""))}
          onClose={() => setLeaving(false)}
        >
          <p>{strings.confirmUnsubscribe}</p>
        </FormDialog>
      )}
    </div>
  );
}
