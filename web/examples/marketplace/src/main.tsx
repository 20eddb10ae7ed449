import { StrictMode } from "react";
import { createRoot } from "react-dom/client";
import { Market } from "./market";

const query = new URLSearchParams(location.search);

createRoot(document.getElementById("app")!).render(
  <StrictMode>
    <Market user={query.get("user") ?? "ann"} listing={query.has("listing")} />
  </StrictMode>,
);
