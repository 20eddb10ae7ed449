import { createRoot } from "react-dom/client";
import { SignInGate } from "./sign-in.js";

createRoot(document.getElementById("root")!).render(<SignInGate />);
