"""The version in `User-Agent`. A test compares it with the release's."""

VERSION = "0.9.0"
