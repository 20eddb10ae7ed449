#!/bin/bash
# The steps of .github/workflows/release.yml around "make dist".
#
#   deploy/publish.sh check TAG           fails unless TAG names this version, and the changelog has its notes
#   deploy/publish.sh publish TAG IMAGE   signs and publishes dist/, the image IMAGE and the chart IMAGE/chart/quorate
#
# Publishing needs docker, helm, cosign, gh and jq, all signed in. After a failure, it can be repeated.
set -euo pipefail
umask 022
cd "$(dirname "$0")/.."
version=$(sed -n 's/^const Version = "\(.*\)"$/\1/p' internal/release/release.go)
readonly dist=${DIST:-dist} arches=(amd64 arm64)

fail() {
	echo "$0: $*" >&2
	exit 2
}

# notes prints the changelog's first section. It gets the release's heading only after the tag.
notes() {
	awk '/^## / { n++; next } n == 1' CHANGELOG.md
}

check() {
	[[ $tag == "v$version" ]] || fail "the tag is $tag, but internal/release/release.go has version $version"
	[[ $(notes) ]] || fail "the first section of CHANGELOG.md is empty"
}

# The image has the same binary as the archive: a directory takes the place of the Dockerfile's first stage.
publish_image() {
	local arch stage digest
	for arch in "${arches[@]}"; do
		stage=$work/$arch
		mkdir -p "$stage"/out/{usr/local/bin,usr/share/doc/quorate,etc/quorate,tmp,var/lib/quorate}
		chmod 700 "$stage/out/var/lib/quorate"
		install -D -m 644 -t "$stage/etc/ssl/certs" /etc/ssl/certs/ca-certificates.crt
		tar -xzf "$dist/quorate_${version}_linux_$arch.tar.gz" -C "$stage/out/usr/local/bin" --strip-components=1 --wildcards '*/quorate'
		tar -xzf "$dist/quorate_${version}_linux_$arch.tar.gz" -C "$stage/out/usr/share/doc/quorate" --strip-components=1 --wildcards '*/LICENSE' '*/THIRD-PARTY'
		docker buildx build --platform "linux/$arch" --build-context "build=$stage" --provenance=false --push --tag "$image:$version-$arch" .
		cosign attest --yes --type cyclonedx --predicate "$dist/quorate_${version}_linux_$arch.cdx.json" "$image@$(digest_of "$image:$version-$arch")"
	done
	docker buildx imagetools create --tag "$image:$version" "${arches[@]/#/$image:$version-}"
	digest=$(digest_of "$image:$version")
	cosign sign --yes --recursive "$image@$digest"
}

digest_of() {
	docker buildx imagetools inspect "$1" --format '{{json .Manifest}}' | jq -er .digest
}

# The published chart needs no image.repository.
publish_chart() {
	local digest
	cp -r deploy/helm/quorate "$work/chart"
	sed -i "s|^  repository: \"\"\$|  repository: $image|" "$work/chart/values.yaml"
	helm template "$work/chart" --kube-version 1.30.0 >/dev/null
	helm package "$work/chart" --destination "$work/files"
	digest=$(helm push "$work/files/quorate-$version.tgz" "oci://$image/chart" 2>&1 | tee /dev/stderr | sed -n 's/^Digest: //p')
	cosign sign --yes "$image/chart/quorate@${digest:?helm printed no digest}"
}

# The release stays a draft until it has all files.
publish_files() {
	cp "$dist/quorate_${version}_"* "$work/files"
	(cd "$work/files" && sha256sum quorate* >SHA256SUMS)
	cosign sign-blob --yes --bundle "$work/files/SHA256SUMS.sigstore.json" "$work/files/SHA256SUMS"
	# The notes refer to the warnings above the first section.
	{ sed -n '/^## /q; 2,$p' CHANGELOG.md && notes; } | sed -E "s#\]\((docs/|[A-Z]+\.md)#](../../blob/$tag/\1#g" >"$work/notes.md"
	[[ $draft ]] || gh release create "$tag" --draft --verify-tag --title "Quorate $version" --notes-file "$work/notes.md"
	gh release upload "$tag" --clobber "$work"/files/*
	gh release edit "$tag" --draft=false
}

tag=${2:-}
case ${1:-}/$# in
check/2) check ;;
publish/3)
	check
	image=$3
	# "gh release view" fails alike for a missing release and an outage, after which a published image would be replaced.
	draft=$(gh release list --limit 1000 --json tagName,isDraft | jq --arg tag "$tag" '.[] | select(.tagName == $tag) | .isDraft')
	[[ $draft != false ]] || fail "release $tag is published already, and is never replaced"
	(cd "$dist" && sha256sum --check --quiet SHA256SUMS)
	work=$(mktemp -d)
	trap 'rm -rf "$work"' EXIT
	mkdir "$work/files"
	publish_image
	publish_chart
	publish_files
	;;
*) fail "usage: $0 check TAG, or $0 publish TAG IMAGE" ;;
esac
