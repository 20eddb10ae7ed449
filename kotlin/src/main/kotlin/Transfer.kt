package quorate.client

import kotlinx.coroutines.Dispatchers
import kotlinx.coroutines.delay
import kotlinx.coroutines.suspendCancellableCoroutine
import kotlinx.coroutines.withContext
import okhttp3.RequestBody.Companion.toRequestBody
import okio.buffer
import okio.source
import quorate.v1.BeginUpload
import quorate.v1.Element
import quorate.v1.FileVariant
import quorate.v1.Upload
import java.io.IOException
import java.io.OutputStream
import java.util.concurrent.TimeUnit

/** How often in a row a transfer may fail without progress, although the session works. */
private const val MAX_FAILURES = 30

/** A request is repeated when no byte has moved for this long. */
private const val STALL_SECONDS = 60L
private const val CHUNK_BYTES = 256L * 1024
private const val MAX_ERROR_BYTES = 1024L

/** One upload or download. Network failures are retried with a new link. Failures of the app's own streams are thrown. */
internal class Transfer(private val conversation: Conversation, private val onProgress: (Progress) -> Unit) {
    private val http = conversation.client.http.newBuilder()
        .callTimeout(0, TimeUnit.SECONDS)
        .readTimeout(STALL_SECONDS, TimeUnit.SECONDS)
        .writeTimeout(STALL_SECONDS, TimeUnit.SECONDS)
        .build()
    private var failures = 0
    private var done = 0L

    suspend fun upload(file: FileSource, key: String): Element = withContext(Dispatchers.IO) {
        val header = BeginUpload.newBuilder().setKey(key).setName(file.name).setSize(file.size).setContentType(file.contentType).build()
        var upload: Upload
        do {
            val complete = file.open().source().buffer().use { content ->
                upload = conversation.call(Requests.beginUpload) { mergeFrom(header) }
                retrying { putParts(upload, file, content) }
            }
        } while (!complete)
        conversation.call(Requests.finishUpload) { fileId = upload.fileId }
    }

    suspend fun download(fileId: String, to: OutputStream) = withContext(Dispatchers.IO) {
        do {
            val found = conversation.fileLinks(listOf(fileId))
            val file = found.linksList.firstOrNull()?.original ?: throw errorOf(found.getSkipped(0).error)
            onProgress(Progress(done, file.size))
        } while (done < file.size && !retrying { getRest(file, to) })
    }

    private suspend fun putParts(upload: Upload, file: FileSource, content: okio.BufferedSource) {
        fun wrongSize() = IOException("${file.name} does not have the declared size of ${file.size} bytes")
        done = upload.received
        content.skip(done)
        onProgress(Progress(done, file.size))
        while (done < file.size) {
            val size = minOf(upload.partSize, file.size - done)
            if (!content.request(size)) throw wrongSize()
            val url = "${conversation.client.httpBase}${upload.url}?offset=$done"
            exchange(okhttp3.Request.Builder().url(url).put(content.readByteArray(size).toRequestBody())) { advance(size, file.size) }
        }
        if (!content.exhausted()) throw wrongSize()
    }

    private suspend fun getRest(file: FileVariant, to: OutputStream) {
        exchange(okhttp3.Request.Builder().url(file.url).header("Range", "bytes=$done-")) { response ->
            val body = checkNotNull(response.body).source()
            if (response.code != 206) network { body.skip(done) } // a proxy may ignore the range
            while (done < file.size) {
                val size = minOf(CHUNK_BYTES, file.size - done)
                to.write(network { body.readByteArray(size) })
                advance(size, file.size)
            }
        }
    }

    private fun advance(bytes: Long, total: Long) {
        done += bytes
        failures = 0
        onProgress(Progress(done, total))
    }

    /** Returns false, after a backoff, if a new link or another node may help. */
    private suspend fun retrying(block: suspend () -> Unit): Boolean = try {
        block()
        true
    } catch (e: QuorateException) {
        val temporary = e.retryable || e.retryAfterMillis > 0 || e.hasCode(Code.CONFLICT, Code.UNAUTHENTICATED)
        if (!temporary || ++failures > MAX_FAILURES) throw e
        delay(e.retryAfterMillis + backoff(failures))
        false
    }

    /** Makes a blocking request, which the cancellation of the caller aborts. */
    private suspend fun exchange(request: okhttp3.Request.Builder, read: (okhttp3.Response) -> Unit): Unit = suspendCancellableCoroutine { caller ->
        val call = http.newCall(request.build())
        caller.invokeOnCancellation { call.cancel() }
        caller.resumeWith(runCatching { network { call.execute() }.use { if (it.isSuccessful) read(it) else throw refusalOf(it) } })
    }

    private fun <T> network(block: () -> T): T = try {
        block()
    } catch (e: IOException) {
        throw e.wrapped(Code.UNAVAILABLE, "transfer a file")
    }

    /** Converts the refusal of a node, which is JSON, or that of a proxy. */
    private fun refusalOf(response: okhttp3.Response): QuorateException {
        val body = network { response.peekBody(MAX_ERROR_BYTES).string() }.trim()
        val named = Regex(""""code"\s*:\s*"(\w+)"""").find(body)?.groupValues?.get(1)
        val code = Code.entries.find { it.toString() == named } ?: if (response.code >= 500) Code.UNAVAILABLE else Code.INVALID
        val retryAfterSeconds = response.header("Retry-After")?.toIntOrNull() ?: 0
        return QuorateException(code, "HTTP status ${response.code}: $body", retryAfterMillis = retryAfterSeconds * 1000L)
    }
}
