using System.Xml;
using System.Xml.Linq;
using Microsoft.AspNetCore.Authentication;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>CAS 2.0 and 3.0: <c>/login</c> hands out a ticket for one address, and <c>/serviceValidate</c> says whose it is.</summary>
internal static class CasProtocol
{
    /// <summary>The field with the user's name at the service. No attribute can have this name.</summary>
    public const string UserField = "cas:user";

    private static readonly XNamespace Cas = "http://www.yale.edu/tp/cas";

    public static string BuildLoginUrl(IdentityProvider service, string returnUrl) => $"{service.Address}/login?service={Uri.EscapeDataString(returnUrl)}";

    public static async Task<IdentityFields> Validate(IdentityProvider service, string returnUrl, string ticket, HttpClient client, CancellationToken ct)
    {
        var path = service.Protocol == IdentityProtocol.Cas3 ? "p3/serviceValidate" : "serviceValidate";
        var address = new Uri($"{service.Address}/{path}?service={Uri.EscapeDataString(returnUrl)}&ticket={Uri.EscapeDataString(ticket)}");
        using var answer = await client.GetAsync(address, ct);
        var result = ParseResult(await answer.Content.ReadAsStringAsync(ct));
        if (result?.Name == Cas + "authenticationFailure")
            throw new AuthenticationFailureException(
                $"认证服务未认可该票据。对方答复：{result.Attribute("code")?.Value} {result.Value.Trim().Replace(ticket, "…", StringComparison.Ordinal)}"
            );
        if (!answer.IsSuccessStatusCode || result?.Name != Cas + "authenticationSuccess")
            throw new AuthenticationFailureException($"/{path} 的答复（{(int)answer.StatusCode}）不符合协议。请核对服务地址；较旧的服务请选择 CAS 2.0。");
        // Servers write an attribute as an element of its name, or as one with a name and a value.
        var attributes = result.Elements(Cas + "attributes").Elements().Concat(result.Elements(Cas + "attribute"));
        return new([
            .. result.Elements(Cas + "user").Select(user => (UserField, user.Value.Trim())),
            .. attributes
                .Select(each => (Name: each.Attribute("name")?.Value ?? each.Name.LocalName, Value: (each.Attribute("value")?.Value ?? each.Value).Trim()))
                .Where(each => each.Name != UserField),
        ]);
    }

    // Accepts only a response with exactly one result: a refusal repeats the ticket, and not every server escapes it.
    private static XElement? ParseResult(string text)
    {
        try
        {
            using var reader = XmlReader.Create(new StringReader(text.Trim()), new() { DtdProcessing = DtdProcessing.Prohibit });
            var root = XElement.Load(reader);
            return root.Name == Cas + "serviceResponse" && root.Elements().ToList() is [var only] ? only : null;
        }
        catch (XmlException)
        {
            return null;
        }
    }
}
