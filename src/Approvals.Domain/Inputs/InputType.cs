using System.Text.Json.Serialization;

namespace Approvals.Domain.Inputs;

/// <summary>The type of an input. The value of a choice is a string. Only a request form can use money, date and link.</summary>
public enum InputType
{
    [JsonStringEnumMemberName("string")]
    Text,
    [JsonStringEnumMemberName("number")]
    Number,
    [JsonStringEnumMemberName("boolean")]
    Boolean,
    [JsonStringEnumMemberName("choice")]
    Choice,
    [JsonStringEnumMemberName("money")]
    Money,
    [JsonStringEnumMemberName("date")]
    Date,
    [JsonStringEnumMemberName("link")]
    Link,
}
