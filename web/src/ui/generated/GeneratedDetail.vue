<script setup lang="ts">
import type { Component } from 'vue'
import { shown, type ShownPath } from '@/api/shown'
import { usePage } from '@/frame/usePage'
import WorkflowPage from '../WorkflowPage.vue'
import { wordsOf } from '../list/declared'
import { plainText } from '../format'
import type { PlainPages } from './generatedRoutes'
import { textOf, type ShownRow } from './shownFields'

/** The detail page of an entity for which the server declares what is shown. `path` is the path of its list, `kind` the title of that list. */
const props = defineProps<{ path: ShownPath, kind: string, name?: PlainPages['name'], hint?: string, looks?: PlainPages['looks'] }>()

// Path and fields come from the same document, so there is nothing for the type checker to compare.
const AnyLife = WorkflowPage as unknown as Component
const id = usePage().param('id')
const { topic, columns: fields } = shown[props.path]
const states = wordsOf(fields.find(field => field.kind === 'state'))
const dueField = fields.find(field => field.kind === 'due')
const facts = fields.slice(props.name ? 0 : 1).filter(field => field.kind !== 'state' && !field.paragraph)
const paragraphs = (thing: ShownRow) => fields.filter(field => field.paragraph && thing[field.key])
</script>

<template>
  <AnyLife :path="`${path}/${id}`" :topic="topic" :looks="looks" :title="(it: ShownRow) => name?.(it) ?? textOf(fields[0]!, it)"
    :subtitle="() => kind" :state="(it: ShownRow) => states[it.state as string]" :due="dueField && ((it: ShownRow) => it[dueField!.key])"
    :facts="(it: ShownRow) => facts.map(field => [field.label, textOf(field, it)])">
    <template #texts="{ thing }">
      <template v-for="field in paragraphs(thing)" :key="field.key">
        <h3 class="subheading">{{ field.label }}</h3>
        <p class="written">{{ plainText(textOf(field, thing)) }}</p>
      </template>
    </template>
    <p v-if="hint" class="hint gap-above">{{ hint }}</p>
  </AnyLife>
</template>
