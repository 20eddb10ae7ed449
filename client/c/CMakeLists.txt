cmake_minimum_required(VERSION 3.21)
project(quorate VERSION 0.7.0 LANGUAGES C)
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

set(default_transport curl)
if(WIN32)
  set(default_transport winhttp)
endif()
set(QUORATE_TRANSPORT ${default_transport} CACHE STRING "The default network: curl, winhttp or none")
option(QUORATE_TESTS "Build the tests, and treat warnings as errors" OFF)

add_library(quorate
  src/buffer.c src/calls.c src/chat_list.c src/chunks.c src/client.c src/codec.c src/connector.c src/deliveries.c
  src/error.c src/json.c src/live_room.c src/map.c src/message.c src/message_stream.c src/platform.c src/schema.g.c
  src/servers.c src/session.c src/steps.c src/subscription.c src/task.c src/tokens.c src/transfer.c src/watches.c)
add_library(quorate::quorate ALIAS quorate)
target_include_directories(quorate PUBLIC
  $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
set_target_properties(quorate PROPERTIES
  C_STANDARD 11 C_EXTENSIONS ON C_VISIBILITY_PRESET hidden POSITION_INDEPENDENT_CODE ON
  DEFINE_SYMBOL QUORATE_EXPORTS SOVERSION 1)

if(QUORATE_TRANSPORT STREQUAL "curl")
  find_package(CURL 7.66 REQUIRED)
  find_package(Threads REQUIRED)
  target_sources(quorate PRIVATE src/sha1.c src/transport_curl.c src/websocket.c)
  target_link_libraries(quorate PRIVATE CURL::libcurl Threads::Threads ${CMAKE_DL_LIBS})
elseif(QUORATE_TRANSPORT STREQUAL "winhttp")
  target_sources(quorate PRIVATE src/transport_winhttp.c)
  target_link_libraries(quorate PRIVATE winhttp)
elseif(QUORATE_TRANSPORT STREQUAL "none")
  target_sources(quorate PRIVATE src/transport_none.c)
else()
  message(FATAL_ERROR "QUORATE_TRANSPORT is \"${QUORATE_TRANSPORT}\": want curl, winhttp or none")
endif()
if(WIN32)
  target_link_libraries(quorate PRIVATE bcrypt)
  if(BUILD_SHARED_LIBS)
    set_target_properties(quorate PROPERTIES PREFIX "")
  endif()
endif()

set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/quorate)
get_target_property(library_type quorate TYPE)
configure_file(quorate-config.cmake.in quorate-config.cmake @ONLY)
write_basic_package_version_file(quorate-config-version.cmake COMPATIBILITY AnyNewerVersion)
install(TARGETS quorate EXPORT quorate-targets)
install(EXPORT quorate-targets NAMESPACE quorate:: DESTINATION ${package_dir})
install(DIRECTORY include/quorate TYPE INCLUDE)
install(FILES ${PROJECT_BINARY_DIR}/quorate-config.cmake ${PROJECT_BINARY_DIR}/quorate-config-version.cmake
  DESTINATION ${package_dir})

if(QUORATE_TESTS)
  add_subdirectory(test)
endif()
