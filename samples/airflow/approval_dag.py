"""A deployment that waits for people, without a worker that waits.

Needs the package approvals-client on workers and triggerers, and the connection `approvals`: the service as host, and an API key
as password.
"""

from approvals import CreateApproval
from approvals.airflow import ApprovalOperator

try:
    from airflow.sdk import dag
except ImportError:  # Airflow 2
    from airflow.decorators import dag


def deploy(approval):
    print("deploying approved request:", approval.title)


@dag(dag_id="deploy_with_approval", schedule=None, catchup=False)
def deploy_with_approval():
    # One task asks and deploys, because "Clear" repeats a task without those before it.
    ApprovalOperator(
        task_id="deploy",
        request=CreateApproval("Deploy {{ run_id }}", approvers=["group:security"]),
        python_callable=deploy,
    )


deploy_with_approval()
