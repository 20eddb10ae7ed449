import { useCallback, useState, type ReactNode } from "react";
import { StyleSheet } from "react-native";
import { ScreenStack, ScreenStackItem } from "react-native-screens";
import { useNotificationTaps } from "./device/push.js";
import type { Navigate, Route, ScreenProps } from "./route.js";
import { ChatListScreen } from "./screens/chat-list.js";
import { ConversationScreen } from "./screens/conversation.js";
import { GroupSettingsScreen } from "./screens/group-settings.js";
import { MembersScreen } from "./screens/members.js";
import { NewChatScreen } from "./screens/new-chat.js";
import { ProfileScreen } from "./screens/profile.js";
import { ThreadScreen } from "./screens/thread.js";
import { useBackButton } from "./ui/back-button.js";
import { layout } from "./ui/layout.js";

/** Shows the screen of any route, so that a navigator needs only one entry for all of them. */
export function ChatScreen({
  route,
  ...props
}: ScreenProps & { route: Route }): ReactNode {
  switch (route.screen) {
    case "chats":
      return <ChatListScreen {...props} />;
    case "conversation":
      return <ConversationScreen {...props} {...route} />;
    case "thread":
      return <ThreadScreen {...props} {...route} />;
    case "newChat":
      return <NewChatScreen {...props} />;
    case "members":
      return <MembersScreen {...props} {...route} />;
    case "groupSettings":
      return <GroupSettingsScreen {...props} {...route} />;
    case "profile":
      return <ProfileScreen {...props} {...route} />;
  }
}

/** The props of `Messenger`. */
export interface MessengerProps {
  /** Buttons for the header of the chat list, such as one that signs out. */
  actions?: ReactNode;
}

const noHeader = { hidden: true };
const keyOf = (route: Route) => JSON.stringify(route);

/** All screens, on the platform's navigation stack. It opens the chat of a notification that the user taps. */
export function Messenger({ actions }: MessengerProps): ReactNode {
  const [stack, setStack] = useState<readonly Route[]>([{ screen: "chats" }]);
  const navigate = useCallback<Navigate>(
    (route, { reset } = {}) =>
      setStack((all) => {
        const index = all.findIndex((one) => keyOf(one) === keyOf(route));
        if (index >= 0) return all.slice(0, index + 1);
        // Back from a chat always leads to the list.
        const onList = reset || route.screen === "conversation";
        return [...(onList ? all.slice(0, 1) : all), route];
      }),
    [],
  );
  const close = (route: Route) =>
    setStack((all) =>
      all.includes(route) ? all.slice(0, all.indexOf(route)) : all,
    );
  useNotificationTaps(navigate);
  useBackButton(stack.length > 1 ? () => close(stack.at(-1)!) : undefined);
  return (
    <ScreenStack style={layout.fill}>
      {stack.map((route, index) => {
        const focused = index === stack.length - 1;
        const props = { navigate, focused };
        return (
          <ScreenStackItem
            key={keyOf(route)}
            screenId={keyOf(route)}
            activityState={2}
            stackPresentation="push"
            headerConfig={noHeader}
            aria-hidden={!focused}
            style={StyleSheet.absoluteFill}
            onDismissed={() => index > 0 && close(route)}
          >
            {index === 0 ? (
              <ChatListScreen {...props} actions={actions} />
            ) : (
              <ChatScreen
                {...props}
                route={route}
                onBack={() => close(route)}
              />
            )}
          </ScreenStackItem>
        );
      })}
    </ScreenStack>
  );
}
