<script setup lang="ts">
import { computed } from 'vue'
import { nameOf } from '../sending/names'
import Icon from '../ui/Icon.vue'
import { toServe, unserved } from './carried'

/** Links to the papers that the officer carries, and to the orders that are still to be served. */
const count = computed(() => toServe.value.filter(one => one.sheet).length)
</script>

<template>
  <div class="rows card">
    <RouterLink v-for="row in unserved" :key="row.id" :to="`/visits/${row.id}/order`" class="row">
      <span class="grow"><b class="near">责令改正尚未送达完毕</b>{{ nameOf(row) }}</span><Icon name="next" :size="18" />
    </RouterLink>
    <RouterLink to="/serve" class="row"><b class="grow">送达文书</b><span class="hint">已携带 {{ count }} 份</span><Icon name="next" :size="18" /></RouterLink>
  </div>
</template>
