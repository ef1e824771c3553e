# Waits for people without a pod for each step that waits: HTTP templates run in the agent of the workflow (Argo Workflows 3.5 or later).
# The secret "approvals-argo" has the key "authorization" with the value "Bearer ak_...".
apiVersion: argoproj.io/v1alpha1
kind: Workflow
metadata:
  generateName: deploy-with-approval-
spec:
  entrypoint: main
  # Its role is in role.yaml.
  serviceAccountName: approvals-argo
  arguments:
    parameters:
      - name: url
        value: http://approvals
      # A JSON object for the approvers. Argo does not know a commit, so the program that submits the workflow passes it here.
      - name: context
        value: "{}"
      # The URL of the Argo UI, for a link to this workflow.
      - name: ui
        value: ""
  templates:
    - name: main
      steps:
        - - name: ask
            template: ask
        - - name: approved
            template: approved
            arguments:
              parameters:
                - name: id
                  value: "{{=jsonpath(steps.ask.outputs.result, '$.id')}}"
        - - name: deploy
            template: deploy
            arguments:
              parameters:
                - name: id
                  value: "{{=jsonpath(steps.ask.outputs.result, '$.id')}}"
    - name: ask
      retryStrategy:
        limit: "10"
      http:
        url: "{{workflow.parameters.url}}/api/approvals?untilCollected=true"
        method: POST
        headers:
          - name: Authorization
            valueFrom:
              secretKeyRef: { name: approvals-argo, key: authorization }
          - name: Content-Type
            value: application/json
          - name: Idempotency-Key
            # The name of the node tells the steps of a workflow apart, and is the same for every retry of one.
            value: "argo-{{workflow.uid}}-{{node.name}}"
        # Argo labels a workflow with who created it, and writes ".at." for "@". Without the label nobody is named.
        body: >-
          {"title": "Deploy {{workflow.name}}", "approvers": ["group:ops"], "workflowId": "deploy-with-approval",
          "context": {{=toJson(sprig.mustFromJson(workflow.parameters.context))}},
          "link": {{=workflow.parameters.ui == '' ? 'null' : toJson(workflow.parameters.ui + '/workflows/' + workflow.namespace + '/' + workflow.name)}},
          "initiator": {{=sprig.dig('labels', 'workflows', 'argoproj', 'io/creator-email', '', workflow) == '' ? 'null'
          : toJson('user:' + sprig.replace('.at.', '@', sprig.dig('labels', 'workflows', 'argoproj', 'io/creator-email', '', workflow)))}}}
    - name: approved
      inputs:
        parameters:
          - name: id
      # The gate answers 404 while the request is pending, and 409 while a freeze holds its approval.
      # 403 (rejected) and 410 (cancelled, expired or revoked) end the workflow.
      retryStrategy:
        expression: "lastRetry.message matches 'code: (404|409|429|5[0-9][0-9])$' || lastRetry.status == 'Error'"
      http:
        url: "{{workflow.parameters.url}}/api/approvals/{{inputs.parameters.id}}/gate?wait=50"
        timeoutSeconds: 60
        headers:
          - name: Authorization
            valueFrom:
              secretKeyRef: { name: approvals-argo, key: authorization }
    - name: deploy
      inputs:
        parameters:
          - name: id
      container:
        # Any image with a shell and curl 7.84 or later.
        image: curlimages/curl
        env:
          - name: APPROVAL
            value: "{{workflow.parameters.url}}/api/approvals/{{inputs.parameters.id}}"
          - name: AUTHORIZATION
            valueFrom:
              secretKeyRef: { name: approvals-argo, key: authorization }
        command: [sh, -c]
        args:
          - |
            # Sets body, and answer to the HTTP status and the Approval-Status header.
            call() {
              body=$(printf 'Authorization: %s' "$AUTHORIZATION" |
                curl -sS --max-time 70 -H @- -w '\n%{http_code} %header{approval-status}' "$@") || body=000
              answer=$(printf '%s\n' "$body" | tail -n 1)
            }
            # Only one pod can use the approval, so a retried step does not deploy twice.
            key=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
            # A pod can start long after the wait has ended, so it starts the action itself.
            seconds=0 reported=''
            while :; do
              call -X POST -H 'Content-Length: 0' -H "Idempotency-Key: $key" "$APPROVAL/start?wait=$seconds"
              detail=$(printf '%s\n' "$body" | grep -oE '"detail":"([^"\\]|\\.)*' | head -n 1 | cut -c11-)
              case $answer in
                # The header is required, because a proxy can answer with its own page and status 200.
                '200 approved') break ;;
                000 | 408* | 429* | 5*) [ -z "$detail" ] || [ "$detail" = "$reported" ] || printf '%s\n' "$detail" >&2 ;;
                *) printf '%s\n' "Nothing was deployed. HTTP ${answer%% *}. $detail" >&2; exit 1 ;;
              esac
              seconds=50 reported=$detail
              sleep 1
            done
            echo deploying
