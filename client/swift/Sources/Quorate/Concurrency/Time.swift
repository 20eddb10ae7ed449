import Foundation

/// Ages are measured in wall time, because the monotonic clock stands still while a phone sleeps.
func wallMillis() -> Int64 { Int64(Date().timeIntervalSince1970 * 1000) }

/// Setting the device's clock does not move it.
func monotonicMillis() -> Int64 { Int64(DispatchTime.now().uptimeNanoseconds / 1_000_000) }

/// Sleeps for at most a year.
func sleep(millis: Int64) async throws {
  try await Task.sleep(nanoseconds: UInt64(min(max(millis, 0), 365 * 86_400_000)) * 1_000_000)
}

/// Returns the milliseconds to wait after so many failures in a row: doubling from 20 ms to 2 s, half of it at random.
func backoff(_ failures: Int) -> Int64 {
  let most = min(Int64(20) << min(max(failures - 1, 0), 7), 2000)
  return Int64.random(in: (most / 2)...most)
}
