import Foundation

private let wallClockShift = Locked<Int64>(0)

/// Lets tests set the device's clock.
package func shiftWallClock(millis: Int64) { wallClockShift.update { $0 = millis } }

/// The device's clock. It can jump, so it measures no duration.
func wallMillis() -> Int64 { Int64(Date().timeIntervalSince1970 * 1000) + wallClockShift.value }

/// Setting the device's clock does not move it, and it counts sleep. `ContinuousClock` needs iOS 16.
///
/// Unlike `systemUptime` and `mach_absolute_time`, it needs no entry in a privacy manifest.
func monotonicMillis() -> Int64 {
  var time = timespec()
  #if canImport(Darwin)
    clock_gettime(CLOCK_MONOTONIC, &time)
  #else
    clock_gettime(CLOCK_BOOTTIME, &time)
  #endif
  return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
}

/// Sleeps for at most a year.
func sleep(millis: Int64) async throws {
  try await Task.sleep(nanoseconds: UInt64(min(max(millis, 0), 365 * 86_400_000)) * 1_000_000)
}

/// Returns the milliseconds to wait after so many failures in a row: doubling within a range, half of it at random.
func backoff(_ failures: Int, within range: ClosedRange<Int64> = 20...2000) -> Int64 {
  let most = min(range.lowerBound << min(max(failures - 1, 0), 7), range.upperBound)
  return Int64.random(in: (most / 2)...most)
}
