<script setup lang="ts">
import { minuteText } from '@/ui/format'
import Icon from '../ui/Icon.vue'

/** A step that the law asks for, with the time at which it was taken. */
defineProps<{ title: string, at?: string | null }>()
</script>

<template>
  <section class="card" :aria-label="title">
    <div class="line"><h3>{{ title }}</h3><b v-if="at" class="with-icon good"><Icon name="done" />{{ minuteText(at).slice(11) }}</b></div>
    <slot />
  </section>
</template>

<style scoped>
b { flex: none; }
</style>
