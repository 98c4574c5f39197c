<script setup lang="ts">
import type { Component } from 'vue'
import { shown, type ShownPath } from '@/api/shown'
import RequestButton from '../RequestButton.vue'
import ListPage from '../ListPage.vue'
import type { PlainPages } from './generatedRoutes'
import type { ShownRow } from './shownFields'

/** The list of entities for which the server declares what is shown. `at` is the list's own address. */
const props = defineProps<{ path: ShownPath, at: string, begins?: PlainPages['begins'], empty?: PlainPages['empty'] }>()

// Path and columns come from the same document, so there is nothing for the type checker to compare.
const AnyList = ListPage as unknown as Component
const searchFor = shown[props.path].columns.filter(one => one.kind === 'text' && one.sort && !one.words && !one.hidden).slice(0, 3).map(one => one.label)
</script>

<template>
  <AnyList :name="at.slice(1)" :path="path" :empty="empty"
    :search-for="searchFor.join('、') || undefined" :row-path="(row: ShownRow) => `${at}/${row.id as string}`">
    <template v-if="begins" #actions="{ reload }"><RequestButton :path="path" v-bind="begins" @done="reload" /></template>
  </AnyList>
</template>
