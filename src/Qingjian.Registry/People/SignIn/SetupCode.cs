using Qingjian.Platform.Operations.Cluster;

namespace Qingjian.Registry.People.SignIn;

/// <summary>The code in the link of the <see cref="FirstAdministrator"/>. The programs of a cluster agree on it: the link may be opened at any of
/// them.</summary>
internal sealed class SetupCode(Node node, MasterKey master)
{
    public string Value { get; } = Convert.ToHexStringLower(node.Clustered ? master.Derive("first administrator")[..16] : RandomNumberGenerator.GetBytes(16));
}
