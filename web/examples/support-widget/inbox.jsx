import { Chat, QuorateProvider } from "@quorate/react";
import "@quorate/react/style.css";
import { useState } from "react";
import { createRoot } from "react-dom/client";

const agent = new URLSearchParams(location.search).get("agent") ?? "sam";

async function post(route) {
  const response = await fetch(
    `/agents/${encodeURIComponent(agent)}/${route}`,
    { method: "POST" },
  );
  if (!response.ok) throw new Error(`${route}: HTTP ${response.status}`);
  return response;
}

const session = async () => (await post("session")).json();
const options = {
  ...(await session()),
  token: async () => (await session()).token,
};
const brand = { color: "#0d6efd", radius: 8 };
const features = {
  default: false,
  files: true,
  replies: true,
  edit: true,
  emoji: true,
  ticks: true,
  receipts: true,
};
const actions = {
  chat: ({ conversation }) => [
    {
      label: "Close ticket",
      run: () => post(`close/${encodeURIComponent(conversation)}`),
    },
  ],
};

function Inbox() {
  const [status, setStatus] = useState("open");
  return (
    <QuorateProvider user={agent} options={options}>
      <Chat
        properties={{ status }}
        theme="light"
        brand={brand}
        features={features}
        actions={actions}
        tabs={[]}
        header={
          <div className="px-3 pt-3">
            <select
              className="form-select"
              aria-label="Status"
              value={status}
              onChange={(event) => setStatus(event.target.value)}
            >
              <option value="open">Open tickets</option>
              <option value="closed">Closed tickets</option>
            </select>
          </div>
        }
      />
    </QuorateProvider>
  );
}

createRoot(document.querySelector("main")).render(<Inbox />);
