using System.ComponentModel.DataAnnotations;
using System.Reflection;

namespace Qingjian.Platform.Core.Storage;

/// <summary>Reads a section of the settings and checks its annotations, with messages in Chinese that name the setting.</summary>
public static class SettingChecks
{
    /// <summary>Binds the options to a section, and has them checked when they are first read.</summary>
    public static OptionsBuilder<T> BindChecked<T>(this OptionsBuilder<T> options, string section)
        where T : class
    {
        options.BindConfiguration(section).Services.AddSingleton<IValidateOptions<T>>(new AnnotationValidator<T>(section));
        return options;
    }

    private static string DescribeFault(string key, ValidationAttribute rule) =>
        rule.ErrorMessage
        ?? rule switch
        {
            RangeAttribute { Maximum: int.MaxValue } range => $"{key} 不能小于 {range.Minimum}",
            RangeAttribute range => $"{key} 应在 {range.Minimum} 到 {range.Maximum} 之间",
            RequiredAttribute => $"{key} 不能为空",
            _ => $"{key} 的值无效，请对照运维手册改正",
        };

    private sealed class AnnotationValidator<T>(string section) : IValidateOptions<T>
        where T : class
    {
        public ValidateOptionsResult Validate(string? name, T options)
        {
            List<string> faults =
            [
                .. from property in typeof(T).GetProperties()
                from rule in property.GetCustomAttributes<ValidationAttribute>()
                where !rule.IsValid(property.GetValue(options))
                select DescribeFault($"{section}:{property.Name}", rule),
                .. (options as IValidatableObject)?.Validate(new(options)).Select(fault => fault.ErrorMessage!) ?? [],
            ];
            return faults.Count == 0 ? ValidateOptionsResult.Success : ValidateOptionsResult.Fail(faults);
        }
    }
}
