package quorate.client

import okio.ByteString.Companion.encodeUtf8

/**
 * Makes an access token, for a back end or a test. Never ship the [key] in an app: anyone who has it can sign in as any user.
 *
 * @param device Binds the token to one device of the user.
 * @param lifeSeconds At most a day.
 */
public fun signToken(app: String, user: String, key: String, device: String = "", lifeSeconds: Long = 3600): String {
    val issued = now() / 1000
    val subject = """"sub":${jsonString(user)},"aud":${jsonString(app)},"dev":${jsonString(device)}"""
    val claims = """{$subject,"iat":$issued,"exp":${issued + lifeSeconds},"jti":"${randomHex(12)}"}"""
    val signed = listOf("""{"alg":"HS256","typ":"JWT"}""", claims).joinToString(".") { it.encodeUtf8().base64Url().trimEnd('=') }
    return signed + "." + signed.encodeUtf8().hmacSha256(key.encodeUtf8()).base64Url().trimEnd('=')
}

private fun jsonString(text: String): String = text.asIterable().joinToString("", "\"", "\"") {
    if (it < ' ' || it == '"' || it == '\\') "\\u" + it.code.toShort().toHexString() else it.toString()
}
