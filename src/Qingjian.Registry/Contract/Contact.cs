namespace Qingjian.Registry.Contract;

/// <summary>Whom to ring, with the whole number.</summary>
internal sealed record Contact(string Name, string Phone);

/// <summary>Whoever wants to see a whole number says why.</summary>
internal sealed record ContactAsked([FormField("查看联系方式的事由")] string Reason);
