// An app's own test, with Jest's defaults and React 18. SETUP has the client's options and a conversation.
const { Chat, QuorateProvider } = require("@quorate/react");
const { useConnection } = require("@quorate/react/hooks");
const { fireEvent, render, screen } = require("@testing-library/react");
const { createElement: h } = require("react");

const { user, options, conversation } = JSON.parse(process.env.SETUP);
const wait = { timeout: 60_000 };

const Status = () => h("output", null, useConnection().status);

test("the chat connects, and sends a message", async () => {
  render(
    h(QuorateProvider, { user, options }, h(Status), h(Chat, { conversation })),
  );
  await screen.findByText("connected", {}, wait);
  const input = await screen.findByLabelText("Message", {}, wait);
  fireEvent.change(input, { target: { value: "From Jest 你好" } });
  fireEvent.keyDown(input, { key: "Enter" });
  await screen.findAllByText("Bob answers", {}, wait);
}, 180_000);

test("what loads on demand can be required too", async () => {
  const { ChatRoot, Markdown } = require("@quorate/react");
  render(
    h(
      QuorateProvider,
      { user, options },
      h(ChatRoot, null, h(Markdown, { text: "**bold**" })),
    ),
  );
  expect((await screen.findByText("bold", {}, wait)).tagName).toBe("STRONG");
}, 180_000);
