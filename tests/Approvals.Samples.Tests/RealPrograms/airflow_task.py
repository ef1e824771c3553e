"""Runs the sample's task with Airflow's libraries, for the conformance suite.

This program takes the place of the scheduler and the triggerer, because they
run in a network namespace that the suite's proxy cannot reach. test_airflow.py
tests the operator with both. A task that fails permanently exits with code 10.
"""

import asyncio
import runpy
import sys
from types import SimpleNamespace

from airflow.exceptions import AirflowFailException, TaskDeferred


async def first_event(trigger):
    async for event in trigger.run():
        return event.payload


def run(task, context):
    method, arguments = "execute", {}
    while True:
        try:
            return getattr(task, method)(context, **arguments)
        except TaskDeferred as deferral:
            method = deferral.method_name
            arguments = {"event": asyncio.run(first_event(deferral.trigger))}


def main(dag_file):
    dag = runpy.run_path(dag_file)["deploy_with_approval"]()
    task = dag.get_task("deploy")
    instance = SimpleNamespace(
        dag_id=dag.dag_id,
        run_id="conformance",
        task_id=task.task_id,
        map_index=-1,
        max_tries=0,
    )
    dag_run = SimpleNamespace(start_date=None)
    try:
        run(task, {"ti": instance, "dag_run": dag_run})
    except AirflowFailException as failure:
        print(failure)
        sys.exit(10)


if __name__ == "__main__":
    main(sys.argv[1])
