# To create the Slack app, open https://api.slack.com/apps, choose "Create New App" and "From a manifest", and paste this file.
display_information:
  name: Approvals
  description: Approve or reject requests without leaving Slack.
features:
  app_home:
    messages_tab_enabled: true
    messages_tab_read_only_enabled: true
  bot_user:
    display_name: Approvals
oauth_config:
  scopes:
    bot:
      - chat:write
      - im:write
      - users:read
      - users:read.email
settings:
  interactivity:
    is_enabled: true
  socket_mode_enabled: true
  token_rotation_enabled: false
