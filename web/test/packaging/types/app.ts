// Uses every entry point. Each expected error shows that a type is not `any`.
import { connect } from "@quorate/client";
import * as keyValue from "@quorate/client/key-value";
import { Chat, Members, QuorateProvider } from "@quorate/react";
import { themeOf } from "@quorate/react/headless";
import { useConnection } from "@quorate/react/hooks";
import { liveKit } from "@quorate/react/livekit";
import { SupportWidget } from "@quorate/react/widget";
import { createElement as h } from "react";

const options = { app: "a", servers: [], token: "t" };

export const page = h(
  QuorateProvider,
  { user: "ann", options },
  h(Chat, { callMedia: liveKit, components: { Members } }),
);

// @ts-expect-error: it needs options
void connect();
// @ts-expect-error: there is no such export
void keyValue.missing;
// @ts-expect-error: there is no such theme
h(Chat, { theme: "blue" });
// @ts-expect-error: it needs a session
h(SupportWidget, { title: "Help" });
// @ts-expect-error: there is no such scheme
themeOf("blue");
// @ts-expect-error: an id is a string
h(Members, { conversation: 1 });
// @ts-expect-error: there is no such field
void useConnection().missing;
// @ts-expect-error: it needs options
void liveKit();
