namespace Qingjian.Platform.Messaging.Messages;

/// <summary>The people who are notified personally of everything that concerns an enterprise, without subscribing.</summary>
public interface IEnterpriseContacts
{
    /// <summary>Lists the enterprise's people who gave their <see cref="WeComAccount"/>.</summary>
    Task<IReadOnlyList<EnterpriseContact>> ListContacts(string enterpriseId, CancellationToken ct);
}

/// <param name="Name">The person and the post.</param>
/// <param name="WeCom">Account in WeCom.</param>
public sealed record EnterpriseContact(string Name, string WeCom);
