// An app's own test, with Jest's defaults and React 18. SETUP has the client's options and a conversation.
const { Chat, QuorateProvider } = require("@quorate/react");
const { useConnection } = require("@quorate/react/hooks");
const {
  act,
  fireEvent,
  render,
  screen,
  waitFor,
  within,
} = require("@testing-library/react");
const { createElement: h } = require("react");

const { user, options, conversation } = JSON.parse(process.env.SETUP);
const wait = { timeout: Number(process.env.WAIT) };

const Status = () => h("output", null, useConnection().status);

const show = (props) =>
  render(h(QuorateProvider, { user, options }, h(Status), h(Chat, props)));
async function click(name, parent = screen) {
  const button = await parent.findByRole("button", { name }, wait);
  await act(async () => fireEvent.click(button));
}
const dialog = async () => within(await screen.findByRole("dialog", {}, wait));
const messages = async () =>
  within(await screen.findByRole("region", { name: "Messages" }, wait));

test("the chat connects, and sends a message", async () => {
  show({ conversation });
  await screen.findByText("connected", {}, wait);
  const input = await screen.findByLabelText("Message", {}, wait);
  fireEvent.change(input, { target: { value: "From Jest 你好" } });
  fireEvent.keyDown(input, { key: "Enter" });
  await (await messages()).findByText("Bob answers", {}, wait);
}, 180_000);

test("a chat opens from the list, and is marked as read", async () => {
  show();
  await click(/^Tea/);
  await (await messages()).findByText("From Jest 你好", {}, wait);
  await waitFor(
    () => expect(screen.queryByLabelText(/unread/)).toBeNull(),
    wait,
  );
  await click("Back to chats");
  await screen.findByText("Choose a chat, or start a new one", {}, wait);
}, 180_000);

test("menus and dialogs open and close", async () => {
  show({ conversation });
  await click("Chat options");
  await click("Pin", await dialog());
  await screen.findByLabelText("Pinned", {}, wait);
  await click("New chat");
  const people = await screen.findByRole("combobox", { name: "People" }, wait);
  fireEvent.change(people, { target: { value: "bob" } });
  await screen.findAllByRole("option", {}, wait);
  fireEvent.keyDown(people, { key: "Escape" });
  expect(screen.queryByRole("dialog")).toBeNull();
  await click("Members");
  await screen.findByRole("button", { name: "Leave group" }, wait);
}, 180_000);

test("the pickers write a mention and an emoji", async () => {
  show({ conversation });
  const input = await screen.findByLabelText("Message", {}, wait);
  fireEvent.change(input, { target: { value: "@b" } });
  fireEvent.click(await screen.findByRole("option", { name: /bob/ }, wait));
  await click("Emoji");
  const search = await screen.findByPlaceholderText(/emoji/i, {}, wait);
  fireEvent.change(search, { target: { value: "teapot" } });
  fireEvent.keyDown(search, { key: "Enter" });
  expect(input.value).toBe("@bob 🫖");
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
