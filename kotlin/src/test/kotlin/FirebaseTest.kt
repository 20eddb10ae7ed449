package quorate.client

import org.junit.Assert.assertEquals
import org.junit.Test

class FirebaseTest {
    /** An Android build fails if two of its libraries have the same class. */
    @Test fun `no dependency has the classes of protolite-well-known-types`() {
        val classes = listOf("com/google/protobuf/DescriptorProtos", "com/google/rpc/Status", "com/google/type/LatLng", "com/google/api/Http")
        assertEquals(emptyList<Any>(), classes.mapNotNull { javaClass.classLoader.getResource("$it.class") })
    }
}
