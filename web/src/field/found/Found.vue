<script setup lang="ts">
import { ref, shallowRef, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { findPlace } from '../link/place'
import { openNotebook, type Notebook } from '../notebook/notebook'
import { wordsOf } from '../ui/feedback'
import Screen from '../ui/Screen.vue'
import Noting from './Noting.vue'
import Reported from './Reported.vue'

/** Opens a notebook that has no task. Once two officers inspect, the pages of a visit take over. */
const [id, router] = [String(useRoute().params.id), useRouter()]
const book = shallowRef<Notebook>()
const fault = ref('')
findPlace()
openNotebook(id).then(opened => { book.value = opened }, (thrown: unknown) => { fault.value = wordsOf(thrown) })
watchEffect(() => { if (book.value?.visit.sighted?.secondId) void router.replace(`/visits/${id}${book.value.visit.colleague ? '' : '/door'}`) })
</script>

<template>
  <component :is="book.visit.closedAt ? Reported : Noting" v-if="book?.visit.sighted?.secondId === null" :book="book" />
  <Screen v-else-if="fault" title="现场发现" back="/"><div class="pad"><p class="note">{{ fault }}</p></div></Screen>
</template>
