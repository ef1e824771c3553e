"""A request says what its approval does not cover."""

import html
import os
import pathlib
from typing import Any, Callable, Dict, List

from approvals import Approval, gate

from .test_service import OPS, SECONDS, Service, asked, people, setUpModule

__all__ = ["setUpModule"]

OBJECT = "The state of the method's object is not checked."


class Coverage(Service):
    def approve(self, call: Callable[[], Any]) -> str:
        """Approves the call, and returns the page that its approver saw."""
        pages: List[str] = []

        def read_and_approve() -> None:
            id = asked(self.title)[0].id
            page = people()._exchange.connections.send(
                "GET", f"/approvals/{id}", self.authorization(), None, SECONDS
            )
            pages.append(html.unescape(page.body.decode()))
            people().approve(id)

        self.in_background(read_and_approve)
        call()
        return pages[0]

    def authorization(self) -> Dict[str, str]:
        return {"Authorization": "Bearer " + os.environ["APPROVER_TOKEN"]}

    def latest(self) -> Approval:
        return gate.client.get(next(gate.client.history(q=self.title)).id)

    def test_method_on_another_object_is_no_repeat(self) -> None:
        class Site:
            @gate.approved(self.title, approvers=OPS)
            def deploy(self, build: str) -> None:
                pass

        staging, production = Site(), Site()
        self.approve(lambda: staging.deploy(self.title))
        page = self.approve(lambda: production.deploy(self.title))
        self.assertIn(OBJECT, page)
        self.assertNotIn("already ran", page)

    def test_path_whose_file_can_change_is_no_repeat(self) -> None:
        @gate.approved(self.title, approvers=OPS)
        def promote(model: pathlib.Path) -> None:
            pass

        self.approve(lambda: promote(pathlib.Path(self.title)))
        page = self.approve(lambda: promote(pathlib.Path(self.title)))
        self.assertIn("The file content behind", page)
        self.assertNotIn("already ran", page)

    def test_function_with_plain_arguments_is_a_repeat(self) -> None:
        @gate.approved(self.title, approvers=OPS)
        def deploy(build: str) -> None:
            pass

        self.approve(lambda: deploy(self.title))
        self.assertIn("already ran", self.approve(lambda: deploy(self.title)))
        self.assertIsNone(self.latest().description)

    def test_own_description_and_tags_are_kept(self) -> None:
        class Site:
            def upload(self, files: Any) -> None:
                pass

        upload = gate.approved(
            self.title, approvers=OPS, description="Weekly.", tags={"a": "b"}
        )(Site().upload)
        self.approve(lambda: upload({"pages": [pathlib.Path("index.html")]}))
        request = self.latest()
        files = "The file content behind `files` is not checked."
        self.assertEqual(request.description, f"Weekly.\n\n{OBJECT} {files}")
        tags = {"a": "b", "not-checked": "object,files"}
        self.assertEqual(request.tags, tags)
