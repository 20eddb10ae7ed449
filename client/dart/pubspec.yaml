name: quorate
description: The Quorate chat client for Flutter and Dart, on mobile and desktop.
version: 0.7.0
publish_to: none

environment:
  sdk: ^3.8.0

platforms:
  android:
  ios:
  linux:
  macos:
  windows:
