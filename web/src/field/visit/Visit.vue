<script setup lang="ts">
import { computed, ref, shallowRef, watchEffect } from 'vue'
import { useRoute, useRouter } from 'vue-router'
import { findPlace } from '../link/place'
import { openNotebook, type Notebook } from '../notebook/notebook'
import { wordsOf } from '../ui/feedback'
import Screen from '../ui/Screen.vue'

/** Opens the notebook for the child pages. For a sealed notebook, only pages that change nothing are shown. */
const [route, router] = [useRoute(), useRouter()]
const book = shallowRef<Notebook>()
const fault = ref('')
findPlace()
openNotebook(String(route.params.id)).then(opened => { book.value = opened }, (thrown: unknown) => { fault.value = wordsOf(thrown) })
const isPageBarred = computed(() => !!book.value?.visit.closedAt && !!route.params.id && !/\/(evidence|done|print|order)(\/|$)/.test(route.path))
watchEffect(() => { if (isPageBarred.value) void router.replace(`/visits/${book.value!.id}/done`) })
</script>

<template>
  <RouterView v-if="book && !isPageBarred" :book="book" />
  <Screen v-else-if="fault" title="现场记录" back="/"><div class="pad"><p class="note">{{ fault }}</p></div></Screen>
</template>
