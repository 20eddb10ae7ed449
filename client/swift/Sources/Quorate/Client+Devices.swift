import Foundation

extension Client {
  /// Lists the devices on which the user is signed in, newest login first.
  @QuorateActor public func devices() async throws -> [Device] { try await call(ListDevices()).devices }

  /// Signs a device out: by default this one, which ends the client. With `others`, it signs out all but that device.
  @QuorateActor public func signOut(device: String = "", others: Bool = false) async throws {
    do {
      try await call(SignOut(device: device, others: others))
    } catch let error as QuorateError {
      // The node may close the session before it responds.
      let endsThis = (device.isEmpty || device == self.device) != others
      guard endsThis, error.ended == .signedOut else { throw error }
    }
  }

  /// Says whether the user is looking at the app. A device in the background gets push notifications.
  ///
  /// It holds across reconnects. Coming to the foreground replaces a connection that has died during a suspension.
  /// In the background, a client that fails to connect ten times tries only every five minutes, and for a new call.
  @QuorateActor public func setForeground(_ isForeground: Bool) async throws {
    try await call(SetForeground(foreground: isForeground))
  }

  /// Registers this device with APNs. Call it at each start, and with both tokens whenever one changes.
  ///
  /// - Parameters:
  ///   - deviceToken: What `didRegisterForRemoteNotificationsWithDeviceToken` has received.
  ///   - voipToken: PushKit's token, which gets incoming calls and nothing else.
  ///   - sandbox: Whether the app is a development build.
  ///   - settings: The other fields, such as quiet hours.
  /// - Throws: `invalid` if neither the options nor the access token name the device.
  @QuorateActor public func registerForPush(
    deviceToken: Data, voipToken: Data? = nil, sandbox: Bool = false, settings: SetDevice = SetDevice()
  ) async throws {
    var request = settings
    request.id = try await pushDeviceID()
    request.service = "apns"
    request.token = hex(deviceToken)
    request.voipToken = hex(voipToken ?? Data())
    request.sandbox = sandbox || settings.sandbox
    try await call(request)
  }

  /// Stops push notifications to this device. Signing out does so too.
  @QuorateActor public func unregisterFromPush() async throws {
    try await call(RemoveDevice(id: try await pushDeviceID()))
  }

  @QuorateActor private func pushDeviceID() async throws -> String {
    let device = try await engine.current.device()
    guard !device.isEmpty else { throw QuorateError(.invalid, "push notifications need the option \"device\"") }
    return device
  }
}
