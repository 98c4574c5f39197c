<script setup lang="ts">
import { computed, ref } from 'vue'
import { get } from '@/api/client'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import RuleValue from './RuleValue.vue'
import { contentOf } from './ruleContent'

/** Shows the content of a law file as a table in Chinese, or the raw file on request. */
const props = defineProps<{ text: string }>()
const showsRaw = ref(false)
const factors = useLoad(async () => new Map((await get('/api/factors')).map(one => [one.code, one.code === 'a34013' ? '颗粒物' : one.name])))
const content = computed(() => contentOf(props.text, factors.data.value))
// Bases, tiers and penalties are nested too deeply for a table, so each cause links to its own page.
const causes = computed(() => {
  const file = JSON.parse(props.text) as { kind?: string, entries?: { code: string, name?: string }[], additions?: { code: string, name?: string }[] }
  return file.kind === 'causes' ? [...file.entries ?? [], ...file.additions ?? []] : []
})
</script>

<template>
  <h2 class="gap-below">规则内容 <button type="button" class="as-link" @click="showsRaw = !showsRaw">{{ showsRaw ? '查看表格' : '查看规则文件原文' }}</button></h2>
  <pre v-if="showsRaw" tabindex="0" aria-label="规则文件内容">{{ text }}</pre>
  <template v-else-if="causes.length">
    <p class="hint">该文件涉及下列案由。条款、档次和各个版本在案由库中查看。</p>
    <p v-for="one in causes" :key="one.code"><RouterLink :to="`/causes/${one.code}`">{{ one.code }} {{ plainText(one.name ?? '') }}</RouterLink></p>
  </template>
  <RuleValue v-else :value="content" />
</template>

<style scoped>
h2 .as-link { margin-left: var(--gap-2); font-size: 13px; font-weight: 400; }
pre {
  max-height: 60vh; overflow: auto; margin: 0; padding: var(--gap-3); background: var(--page);
  border: 1px solid var(--line); font-size: 12px; line-height: 1.55; white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
