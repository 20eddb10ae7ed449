import { Component, type ReactNode } from "react";

interface Props {
  /** Rendering is tried again when this changes. */
  version: unknown;
  fallback: ReactNode;
  children: ReactNode;
}

interface State {
  version?: unknown;
  failed?: boolean;
}

/** Keeps one message that cannot be rendered from taking the page down. React logs the error. */
export class MessageBoundary extends Component<Props, State> {
  override state: State = {};

  static getDerivedStateFromError(): State {
    return { failed: true };
  }

  static getDerivedStateFromProps(
    { version }: Props,
    state: State,
  ): State | null {
    return version === state.version ? null : { version, failed: false };
  }

  override render(): ReactNode {
    return this.state.failed ? this.props.fallback : this.props.children;
  }
}
