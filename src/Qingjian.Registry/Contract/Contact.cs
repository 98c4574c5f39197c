namespace Qingjian.Registry.Contract;

/// <summary>A person to ring, with the full telephone number.</summary>
internal sealed record Contact(string Name, string Phone);

/// <summary>The request to see a full number, which needs a reason.</summary>
internal sealed record ContactAsked([FormField("查看联系方式的事由")] string Reason);
