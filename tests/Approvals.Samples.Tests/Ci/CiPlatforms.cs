using Approvals.Testing;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The variables that each CI system documents, for a run of <c>acme/shop</c> on the main branch.</summary>
internal static class CiPlatforms
{
    public const string Commit = PlatformClaims.Commit;

    /// <summary>Hides the CI system that runs these tests.</summary>
    public static (string Name, string Value)[] None =>
    [
        ("CI", ""), ("GITHUB_ACTIONS", ""), ("GITLAB_CI", ""), ("TF_BUILD", ""), ("JENKINS_URL", ""), ("BRANCH_NAME", ""),
        ("ACTIONS_ID_TOKEN_REQUEST_URL", ""), ("ACTIONS_ID_TOKEN_REQUEST_TOKEN", ""),
    ];

    public static (string Name, string Value)[] GitHub =>
    [
        .. None, ("GITHUB_ACTIONS", "true"), ("GITHUB_SHA", Commit), ("GITHUB_REF", "refs/heads/main"), ("GITHUB_REPOSITORY", "acme/shop"),
        ("GITHUB_SERVER_URL", "https://github.com"), ("GITHUB_RUN_ID", "1001"),
    ];

    public static (string Name, string Value)[] GitLab =>
    [
        .. None, ("GITLAB_CI", "true"), ("CI_COMMIT_SHA", Commit), ("CI_COMMIT_REF_NAME", "main"), ("CI_PROJECT_PATH", "acme/shop"),
        ("CI_PIPELINE_URL", "https://gitlab.com/acme/shop/-/pipelines/574"), ("CI_JOB_ID", "302"), ("CI_JOB_NAME", "deploy"),
        ("GITLAB_USER_LOGIN", "sample-user"), ("GITLAB_USER_EMAIL", "sample.user@example.org"),
    ];

    public static (string Name, string Value)[] Azure =>
    [
        .. None, ("TF_BUILD", "True"), ("BUILD_SOURCEVERSION", Commit), ("BUILD_SOURCEBRANCH", "refs/heads/main"),
        ("BUILD_REPOSITORY_NAME", "acme/shop"), ("SYSTEM_COLLECTIONURI", "https://dev.azure.com/acme/"),
        ("SYSTEM_TEAMPROJECTID", "project"), ("BUILD_BUILDID", "7"),
    ];

    public static (string Name, string Value)[] Jenkins =>
    [
        .. None, ("JENKINS_URL", "https://ci.example.com/"), ("BUILD_URL", "https://ci.example.com/job/shop/7/"), ("GIT_COMMIT", Commit),
        ("GIT_BRANCH", "origin/main"), ("GIT_URL", "https://robot:secret@git.example.com/acme/shop.git"),
    ];
}
