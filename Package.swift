// swift-tools-version: 6.0

// The Swift client is in client/swift. SwiftPM finds a manifest only at the root of a repository.

import PackageDescription

let package = Package(
  name: "Quorate",
  platforms: [.iOS(.v15), .macOS(.v12)],
  products: [.library(name: "Quorate", targets: ["Quorate"])],
  targets: [
    .target(name: "QuorateProtocol", path: "client/swift/Sources/QuorateProtocol"),
    .target(name: "Quorate", dependencies: ["QuorateProtocol"], path: "client/swift/Sources/Quorate"),
    .executableTarget(name: "ScenarioDriver", dependencies: ["Quorate"], path: "client/swift/Sources/ScenarioDriver"),
    .testTarget(name: "QuorateTests", dependencies: ["Quorate"], path: "client/swift/Tests/QuorateTests"),
  ]
)
