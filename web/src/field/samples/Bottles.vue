<script setup lang="ts">
import { ref } from 'vue'
import { labelOf } from '@/features/matters/samples/labels'
import Screen from '../ui/Screen.vue'
import Waiting from './Waiting.vue'

/** Finds a bottle whose label cannot be scanned, and lists the handovers that are still to be sent. */
const bottleText = ref('')
</script>

<template>
  <Screen title="样品交接" back="/">
    <div class="pad">
      <form class="card" @submit.prevent="labelOf(bottleText) && $router.push(`/samples/${encodeURIComponent(labelOf(bottleText))}`)">
        <label class="field">标签上的瓶号<input v-model="bottleText" autocapitalize="characters" autocomplete="off" maxlength="100" required></label>
        <button class="button filled">查找</button>
      </form>
      <Waiting />
    </div>
  </Screen>
</template>
