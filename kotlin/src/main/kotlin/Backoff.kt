package quorate.client

import kotlin.random.Random

/** Returns the milliseconds to wait after so many failures in a row: doubling from 20 ms to 2 s, half of it at random. */
internal fun backoff(failures: Int): Long {
    val most = minOf(20L shl (failures - 1).coerceIn(0, 7), 2000)
    return Random.nextLong(most / 2, most + 1)
}

/** Ages are measured in wall time, because the monotonic clock stands still while a phone sleeps. */
internal fun now(): Long = System.currentTimeMillis()

internal fun monotonicMillis(): Long = System.nanoTime() / 1_000_000
