using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Authentication;

namespace Qingjian.Registry.People.SignIn.Outside;

/// <summary>Lets only the handler of the configured protocol process callbacks. The framework would ask every registered handler, even one without
/// settings.</summary>
internal sealed class CurrentScheme(IOptions<AuthenticationOptions> registered, IOptions<IdentityServiceOptions> serviceOptions)
    : AuthenticationSchemeProvider(registered)
{
    public override async Task<IEnumerable<AuthenticationScheme>> GetRequestHandlerSchemesAsync() =>
        serviceOptions.Value.Service is { } service ? [(await GetSchemeAsync(IdentityService.SchemeOf(service)))!] : [];

    /// <summary>The options of a handler, made anew whenever the stored settings change.</summary>
    internal sealed class ReloadingOptions<TOptions>(IOptionsFactory<TOptions> factory, IOptions<IdentityServiceOptions> serviceOptions)
        : IOptionsMonitor<TOptions>
        where TOptions : class
    {
        private readonly ConditionalWeakTable<IdentityServiceOptions, TOptions> cache = [];

        public TOptions CurrentValue => throw new NotSupportedException("A handler asks for its options by the name of its scheme.");

        public TOptions Get(string? name) => cache.GetValue(serviceOptions.Value, _ => factory.Create(name!));

        public IDisposable? OnChange(Action<TOptions, string?> listener) => null;
    }
}
