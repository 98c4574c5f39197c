import { ref, watch } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import type { Schemas } from '@/api/served'
import { useMenuChoices } from '@/frame/menuChoices'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'

export type SettingState = Schemas['SettingState']

/**
 * One setting with its form. `/settings?open=name` opens the form as soon as the setting is loaded. The form keeps the version that it was filled
 * from, so that what somebody else saves meanwhile is not overwritten.
 */
export function useSetting<View extends { state: SettingState },
  Form extends object>(name: string, fetchView: () => Promise<View>, toForm: (view: View) => Form) {
  const route = useRoute()
  const router = useRouter()
  const load = useLoad(fetchView)
  useLive('settings', () => void load.reload())
  const choices = useMenuChoices()
  const open = ref(false)
  const form = ref<Form & { version: number }>()

  function edit() {
    const view = load.data.value
    if (!view) return
    form.value = { ...toForm(view), version: view.state.version }
    open.value = true
  }

  watch(() => route.query.open === name && choices.whole && load.data.value !== undefined, shouldOpen => {
    if (!shouldOpen) return
    document.getElementById(`setting-${name}`)?.scrollIntoView({ block: 'center' })
    if (!load.data.value?.state.fixedBy) edit()
    void router.replace({ query: {} })
  }, { flush: 'post' })

  return { load, open, form, edit }
}
